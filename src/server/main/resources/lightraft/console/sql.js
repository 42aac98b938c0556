// An editor, and what its statements answer.
import { NoAnswer, confirm, h, may, read } from './console.js'
import { downloadButton } from './download.js'
import { find } from './error.js'
import { plan } from './plan.js'
import { result } from './result.js'
import { inTransaction, leave, run as send } from './stream.js'
import { isEnd, isRead, parameters, statementAt, statements, tokens, without } from './text.js'

const KEPT = 'lightraft.sql'
const BEGINNING = `CREATE TABLE fruit(id INTEGER PRIMARY KEY, name TEXT, price REAL);

INSERT INTO fruit(name, price) VALUES ('apple', 1.25), ('Birne', NULL), ('さくらんぼ', 0.5);

SELECT * FROM fruit;
`

/** The mode for SQL takes what this one is, and its hints come to it. */
async function loadEditor() {
  await import('./lib/codemirror.js')
  await Promise.all([import('./lib/sql.js'), import('./lib/show-hint.js')])
  await import('./lib/sql-hint.js')
  return window.CodeMirror
}

export default async function sql(root) {
  const place = h('div.editor')
  const run = h('button.primary', { click: () => start(false), title: 'Ctrl-Enter' }, 'Run')
  const runAll = h('button', { click: startAll, title: 'Ctrl-Shift-Enter' }, 'Run all')
  const explain = h('button', { click: () => start(true), title: 'Show the query plan without running the statement' }, 'Plan')
  const cancel = h('button', { click: () => running?.abort(), hidden: true }, 'Cancel')
  const level = h('select', { 'aria-label': 'Read consistency' },
    h('option', { value: 'linearizable' }, 'Latest rows'),
    h('option', { value: 'weak' }, 'Weak: the leader’s data'),
    h('option', { value: 'none' }, 'None: this node’s data'))
  const values = h('div.values')
  const open = h('span.open', { hidden: true }, 'In a transaction')
  const results = h('section.results', { 'aria-label': 'Result', 'aria-live': 'polite' })
  root.append(
    h('section.card.input', null, place, values,
      h('div.bar-of-tools', null, run, runAll, explain, cancel, open,
        h('span.hint.muted', null, 'Run executes the selection, or the statement under the cursor.',
          h('span.keys', null, ' Ctrl-Enter; all: Ctrl-Shift-Enter')), level)),
    results)

  const CodeMirror = await loadEditor()
  // Enter ends the line, unless somebody has asked for names, or gone to one.
  let picking = false
  const go = by => (_, list) => {
    picking = true
    list.moveFocus(by)
  }
  const enter = (codeMirror, list) => {
    if (picking) {
      list.pick()
    } else {
      list.close()
      codeMirror.execCommand('newlineAndIndent')
    }
  }
  const hintsOf = names => ({ completeSingle: false, tables: names, extraKeys: { Enter: enter, Down: go(1), Up: go(-1) } })
  const complete = asked => {
    picking = asked
    editor.showHint()
  }
  const editor = CodeMirror(place, {
    value: sessionStorage.getItem(KEPT) ?? '',
    mode: 'text/x-sqlite',
    lineNumbers: true,
    lineWrapping: true,
    // Tab leaves the editor, as any other field.
    extraKeys: {
      'Ctrl-Enter': () => start(false),
      'Cmd-Enter': () => start(false),
      'Shift-Ctrl-Enter': startAll,
      'Shift-Cmd-Enter': startAll,
      'Ctrl-Space': () => complete(true),
      Tab: false,
      'Shift-Tab': false
    },
    hintOptions: hintsOf({})
  })
  editor.getInputField().setAttribute('aria-label', 'SQL')
  editor.on('change', () => {
    try {
      sessionStorage.setItem(KEPT, editor.getValue())
    } catch { // it is too long to be kept
      sessionStorage.removeItem(KEPT)
    }
  })
  editor.on('cursorActivity', showChosen)
  editor.on('inputRead', (_, change) => {
    if (/^[\w.]$/.test(change.text.at(-1)) && change.origin === '+input') {
      complete(false)
    }
  })

  let running
  let mark
  let choice

  async function learnNames() {
    const names = types => read(`SELECT m.name AS "table", c.name AS "column" FROM sqlite_schema m, pragma_table_info(m.name) c
      WHERE m.type IN (${types}) ORDER BY m.name`)
    const [columns] = await names(`'table', 'view'`).catch(() => names(`'table'`)) // a view whose table is gone has an error
    const tables = Object.create(null) // a table may be named constructor or __proto__
    columns.forEach(({ table, column }) => (tables[table] ??= []).push(column))
    editor.setOption('hintOptions', hintsOf(tables))
    return Object.keys(tables)
  }

  function chosen() {
    const text = editor.getValue()
    if (editor.somethingSelected()) {
      const [from, to] = [editor.indexFromPos(editor.getCursor('from')), editor.indexFromPos(editor.getCursor('to'))]
      return statements(text.slice(from, to)).map(one => ({ ...one, start: one.start + from, end: one.end + from }))
    }
    return [statementAt(text, editor.indexFromPos(editor.getCursor()))].filter(Boolean)
  }

  /** Marks what would be run where that is not all, and gives each of its parameters a field. */
  function showChosen() {
    const all = chosen()
    const text = editor.getValue()
    choice?.clear()
    if (all.length && !editor.somethingSelected() && [text.slice(0, all[0].start), text.slice(all[0].end)].some(rest => /[^\s;]/.test(rest))) {
      choice = editor.markText(editor.posFromIndex(all[0].start), editor.posFromIndex(all[0].end), { className: 'next' })
    }
    askValues(all)
  }

  /** @return the first field that was not there before */
  function askValues(all) {
    const names = [...new Set(all.flatMap(one => parameters(one.text)))]
    const before = Object.fromEntries([...values.querySelectorAll('input')].map(input => [input.name, input.value]))
    if (names.join('\0') !== Object.keys(before).join('\0')) {
      values.replaceChildren(...names.map(name => h('label', null, h('code', null, name),
        h('input', { name, value: before[name] ?? '', placeholder: 'NULL', title: '12 is a number, \'12\' and plum are text, and an empty field is NULL' }))))
    }
    return [...values.querySelectorAll('input')].find(input => !(input.name in before))
  }

  /** Parameters of statements that were not chosen have had no field so far. */
  function startAll() {
    const all = statements(editor.getValue())
    const unasked = running ? null : askValues(all)
    if (unasked) {
      results.replaceChildren(h('div.card.muted', null, 'Enter the parameter values, then run all again.'))
      unasked.focus()
    } else {
      start(false, all)
    }
  }

  async function start(planOnly, all = chosen()) {
    mark?.clear()
    editor.closeHint()
    if (running) {
      return
    } else if (!all.length) {
      results.replaceChildren(h('div.card.muted', null, 'There is no statement to run.'))
      return
    }
    const bare = planOnly ? [] : all.map(one => without(one.text)).filter(Boolean)
    if (bare.length) {
      confirm({
        title: `${bare[0].verb} without WHERE`,
        text: [...new Set(bare.map(({ verb, table }) => `This ${verb === 'DELETE' ? 'removes' : 'changes'} every row of ${table}.`))].join(' '),
        button: bare[0].verb === 'DELETE' ? 'Delete all rows' : 'Change all rows',
        danger: true,
        act: async () => { execute(all) }
      })
    } else if (planOnly) {
      await busy(async () => results.replaceChildren(h('div.card', null, await plan(all[0].text))), all)
    } else {
      await execute(all)
    }
  }

  async function busy(task, all) {
    running = new AbortController()
    const inside = inTransaction()
    const focused = document.activeElement
    run.disabled = runAll.disabled = explain.disabled = true
    const slow = setTimeout(() => {
      cancel.hidden = false
      results.classList.add('stale')
    }, 300)
    try {
      await task(running.signal)
    } catch (e) {
      if (e.name === 'AbortError') {
        results.replaceChildren(h('div.card.muted', null, inside && !all.some(one => isEnd(one.text)) ? 'Cancelled. The transaction was rolled back.'
          : all.every(one => isRead(one.text)) ? 'Cancelled.' : 'Cancelled. A write may have been applied.'))
      } else {
        await fail(e, all, inside && !inTransaction() ? 'The transaction has ended.'
          : e instanceof NoAnswer && !all.every(one => isRead(one.text)) && 'A write may have been applied: check before retrying.')
      }
    } finally {
      clearTimeout(slow)
      running = undefined
      cancel.hidden = true
      open.hidden = !inTransaction()
      results.classList.remove('stale')
      run.disabled = runAll.disabled = explain.disabled = false
      if (document.activeElement === document.body) { // a disabled button loses the focus
        focused.focus()
      }
    }
  }

  /** What came before the error has been done, and what is behind it has not. */
  async function fail(e, all, over) {
    const behind = e.step == null ? 0 : all.length - e.step - 1
    results.replaceChildren(...shown(e.answers ?? [], all), h('div.card.failed', { role: 'alert' }, h('strong', null, 'Error: '), e.message,
      behind > 0 && h('p.muted', null, behind === 1 ? 'The following statement was not run.' : `The following ${behind} statements were not run.`),
      over && h('p.muted', null, over)))
    const spot = await find(e.message, all[e.step ?? 0])
    if (spot) {
      const [from, to] = [editor.posFromIndex(spot.start), editor.posFromIndex(spot.end)]
      mark = editor.markText(from, to, { className: 'wrong', clearOnEnter: true })
      editor.scrollIntoView(from)
    }
  }

  /** What writes is never run again for the rest of its rows. */
  const shown = (answers, all, millis) => answers.map((answer, i) => result(answer, all[i].text, {
    millis: i === answers.length - 1 ? millis : null,
    more: isRead(all[i].text) && (skip => more(all[i], skip)),
    tools: isRead(all[i].text) && !inTransaction() && downloadButton(all[i]),
    label: all.length > 1 && all[i].text.slice(0, 200).replace(/\s+/g, ' ')
  }))

  function execute(chosen) {
    const given = Object.fromEntries([...values.querySelectorAll('input')].map(input => [input.name, valueOf(input.value)]))
    const all = chosen.map(one => ({ ...one, args: parameters(one.text).map(name => given[name] ?? { type: 'null' }), level: level.value }))
    return busy(async signal => {
      const began = performance.now()
      const answers = await send(all, { signal })
      results.replaceChildren(...shown(answers, all, performance.now() - began))
      if (all.some(one => /^(CREATE|DROP|ALTER)$/i.test(tokens(one.text)[0].text))) {
        learnNames().catch(() => {})
      }
    }, all)
  }

  /** Reads anew, as no node keeps a half-read answer for somebody who may have gone. */
  async function more(statement, skip) {
    let next
    await busy(async signal => { [next] = await send([statement], { skip, signal }) }, [statement])
    return next
  }

  addEventListener('pagehide', () => {
    leave()
    open.hidden = true
  })

  learnNames().then(tables => {
    const wasEmpty = !editor.getValue()
    if (wasEmpty) {
      editor.setValue(tables.length ? `SELECT * FROM "${tables[0].replaceAll('"', '""')}" LIMIT 100;\n` : may('write') ? BEGINNING : '')
    }
    if (wasEmpty || (!tables.length && editor.getValue() === BEGINNING)) {
      editor.execCommand('selectAll') // so that typing replaces it, and the first click runs all of it
    }
  }).catch(() => {})

  return {
    /** @param text of a statement that another page has sent here */
    open(text) {
      if (text) {
        editor.setValue(text)
        history.replaceState(null, '', '#sql')
      }
      editor.refresh()
      editor.focus()
      showChosen()
    }
  }
}

// --- Values

function valueOf(text) {
  const trimmed = text.trim()
  return trimmed === '' || /^null$/i.test(trimmed) ? { type: 'null' }
    : /^[+-]?\d{1,18}$/.test(trimmed) ? { type: 'integer', value: trimmed }
      : /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(trimmed) ? { type: 'float', value: Number(trimmed) }
        : { type: 'text', value: /^'.*'$/s.test(trimmed) ? trimmed.slice(1, -1).replaceAll('\'\'', '\'') : text }
}

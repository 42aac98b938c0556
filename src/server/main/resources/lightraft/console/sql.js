// An editor, and what its statements answer.
import { confirm, h, may } from './console.js'
import { downloadButton } from './download.js'
import { createEditor } from './editor.js'
import { find } from './error.js'
import { MissingValue, parameterFields } from './parameters.js'
import { explaining } from './plan.js'
import { result } from './result.js'
import { runScript } from './script.js'
import { chooseDialect, leave, refresh, session } from './session.js'
import { POSTGRESQL, isRead, ofAllRows, quoted, verbOf } from './text.js'

const SLOW_MILLIS = 300

const firstSteps = (key, price) => `CREATE TABLE fruit(id ${key} PRIMARY KEY, name TEXT, price ${price});

INSERT INTO fruit(name, price) VALUES ('apple', 1.25), ('Birne', NULL), ('さくらんぼ', 0.5);

SELECT * FROM fruit;
`

/** A quick statement has ended before the second click of a double click. */
const once = action => event => event.detail > 1 || action()

export default async function sql(root) {
  const runChosen = () => start(editor.chosen())
  const runAll = () => start(editor.all())
  const starters = [
    h('button.primary', { click: once(runChosen), title: 'Ctrl-Enter' }, 'Run'),
    h('button', { click: once(runAll), title: 'Ctrl-Shift-Enter' }, 'Run all'),
    h('button', { click: explain, title: 'Show the query plan without running the statement' }, 'Plan')]
  const cancel = h('button', { click: () => running?.abort(), hidden: true }, 'Cancel')
  const open = h('span.open', { hidden: true }, 'In a transaction')
  const zone = h('span.zone.muted', { title: 'The time zone of this session' })
  const dialect = h('select', { 'aria-label': 'Dialect', change: switchDialect },
    h('option', { value: 'sqlite' }, 'SQLite'),
    h('option', { value: POSTGRESQL }, 'PostgreSQL 15'))
  const level = h('select', { 'aria-label': 'Read consistency' },
    h('option', { value: 'linearizable' }, 'Latest rows'),
    h('option', { value: 'weak' }, 'Weak: the leader’s data'),
    h('option', { value: 'none' }, 'None: this node’s data'))
  const place = h('div.editor')
  const results = h('section.results', { 'aria-label': 'Result', 'aria-live': 'polite' })
  root.append(
    h('section.card.input', null, place,
      h('div.bar-of-tools', null, starters, cancel, open,
        h('span.hint.muted', null, 'Run executes the selection, or the statement under the cursor.',
          h('span.keys', null, ' Ctrl-Enter; all: Ctrl-Shift-Enter')), zone, dialect, level)),
    results)

  let running
  let wrong

  // The dialect decides where statements end, so it is known before any can run.
  const [editor] = await Promise.all([createEditor(place, { run: runChosen, runAll }), refresh()])
  const fields = parameterFields(editor.codeMirror, editor.isTypedColumn)
  place.after(fields.element)
  editor.codeMirror.on('cursorActivity', () => fields.show(editor.chosen()))
  addEventListener('pagehide', () => {
    leave()
    showSession()
  })
  showSession()

  const tell = text => results.replaceChildren(h('div.card.muted', null, text))

  function showSession() {
    editor.useDialect(session.dialect)
    dialect.value = session.dialect
    dialect.disabled = Boolean(running) || session.inTransaction
    zone.textContent = session.zone ? `Zone: ${session.zone}` : ''
    open.hidden = !session.inTransaction
  }

  async function switchDialect() {
    results.replaceChildren() // their buttons would run them again in the other dialect
    await busy(() => chooseDialect(dialect.value).catch(e => results.replaceChildren(failure(e, []))))
    fields.show(editor.chosen())
    offerExample()
  }

  async function offerExample() {
    const tables = await editor.learnNames().catch(() => null)
    if (tables?.length) {
      editor.offer(`SELECT * FROM ${quoted(tables[0])} LIMIT 100;\n`)
    } else if (tables && may('write')) {
      editor.offer(session.dialect === POSTGRESQL ? firstSteps('SERIAL', 'NUMERIC(8, 2)') : firstSteps('INTEGER', 'REAL'))
    }
  }

  /** Returns the statements with their values; null if they can't run now. */
  function prepare(all, mayLackValues) {
    wrong?.clear()
    editor.codeMirror.closeHint()
    if (running) {
      return null
    } else if (!all.length) {
      tell('There is no statement to run.')
      return null
    }
    editor.adopt()
    fields.show(all)
    try {
      return all.map(one => ({ ...one, args: fields.argumentsOf(one, mayLackValues), level: level.value }))
    } catch (e) {
      if (!(e instanceof MissingValue)) {
        throw e
      }
      tell(`${e.message} Nothing was run.`)
      e.control.focus()
      return null
    }
  }

  function start(chosen) {
    const all = prepare(chosen, false)
    const sweeping = all?.map(ofAllRows).filter(Boolean)
    if (sweeping?.length) {
      const [{ verb }] = sweeping
      confirm({
        title: verb === 'TRUNCATE' ? verb : `${verb} without WHERE`,
        text: [...new Set(sweeping.map(one => `This ${one.verb === 'UPDATE' ? 'changes' : 'removes'} every row of ${one.table}.`))].join(' '),
        button: verb === 'UPDATE' ? 'Change all rows' : 'Delete all rows',
        danger: true,
        act: async () => { execute(all) }
      })
    } else if (all) {
      execute(all)
    }
  }

  function explain() {
    const all = prepare(editor.chosen().slice(0, 1), true)
    if (all) {
      execute([explaining(all[0])])
    }
  }

  async function busy(task) {
    running = new AbortController()
    const focused = document.activeElement
    starters.forEach(button => { button.disabled = true })
    dialect.disabled = true
    const slow = setTimeout(() => {
      cancel.hidden = false
      results.classList.add('stale')
    }, SLOW_MILLIS)
    try {
      return await task(running.signal)
    } finally {
      clearTimeout(slow)
      running = undefined
      cancel.hidden = true
      results.classList.remove('stale')
      starters.forEach(button => { button.disabled = false })
      showSession()
      if (document.activeElement === document.body) { // a disabled button loses the focus
        focused.focus()
      }
    }
  }

  const execute = all => busy(async signal => {
    const began = performance.now()
    const { answers, failed, error, notes } = await runScript(all, { signal })
    const millis = failed ? null : performance.now() - began
    if (all.slice(0, answers.length).some(one => /^(CREATE|DROP|ALTER|ROLLBACK|COMMIT|END)$/.test(verbOf(one)))) {
      editor.learnNames().catch(() => {})
    }
    results.replaceChildren(...answers.map((answer, i) => result(answer, all[i], {
      millis: i === answers.length - 1 ? millis : null,
      // What writes is never run again for the rest of its rows.
      more: isRead(all[i]) && (skip => more(all[i], skip)),
      tools: isRead(all[i]) && !answer.isUndone && downloadButton(all[i]),
      label: all.length > 1 && all[i].text.slice(0, 200).replace(/\s+/g, ' ')
    })))
    if (failed) {
      results.append(failure(error, notes))
      results.lastChild.scrollIntoView({ block: 'nearest' })
      await markWrong(error, failed)
    }
  })

  async function markWrong(error, statement) {
    const spot = await find(error.message, statement)
    if (spot) {
      wrong = editor.mark(spot, { className: 'wrong', clearOnEnter: true })
      editor.codeMirror.scrollIntoView(editor.codeMirror.posFromIndex(spot.start))
    }
  }

  /** Reads anew, as no node keeps a half-read answer for somebody who may have gone. */
  const more = (statement, skip) => !running && busy(async signal => {
    const { answers, error, notes } = await runScript([statement], { skip, signal })
    if (error) {
      results.replaceChildren(failure(error, notes))
    }
    return answers[0]
  })

  return {
    /** @param text of a statement that another page has sent here */
    open(text) {
      if (text) {
        editor.codeMirror.setValue(text)
        history.replaceState(null, '', '#sql')
      }
      editor.codeMirror.refresh()
      editor.codeMirror.focus()
      fields.show(editor.chosen())
      refresh().then(showSession).then(offerExample) // another client may have made it a PostgreSQL database
    }
  }
}

function failure(error, notes) {
  return error.name === 'AbortError' ? h('div.card.muted', null, ['Cancelled.', ...notes].join(' '))
    : h('div.card.failed', { role: 'alert' }, h('strong', null, 'Error: '), error.message, notes.map(note => h('p.muted', null, note)))
}

// The field for SQL, which completes names, and marks the statement that would run.
import { read } from './console.js'
import { POSTGRESQL, quoted, statementAt, statements } from './text.js'

const KEPT = 'lightraft.sql'

/** The mode for SQL takes what this one is, and its hints come to it. */
async function loadCodeMirror() {
  await import('./lib/codemirror.js')
  await Promise.all([import('./lib/sql.js'), import('./lib/show-hint.js')])
  await import('./lib/sql-hint.js')
  return window.CodeMirror
}

/**
 * @param run is called for Ctrl-Enter
 * @param runAll is called for Ctrl-Shift-Enter
 */
export async function createEditor(place, { run, runAll }) {
  const CodeMirror = await loadCodeMirror()
  const codeMirror = CodeMirror(place, {
    value: sessionStorage.getItem(KEPT) ?? '',
    mode: 'text/x-sqlite',
    lineNumbers: true,
    lineWrapping: true,
    extraKeys: {
      'Ctrl-Enter': run,
      'Cmd-Enter': run,
      'Shift-Ctrl-Enter': runAll,
      'Shift-Cmd-Enter': runAll,
      'Ctrl-Space': () => complete(true),
      // Tab leaves the editor, as any other field.
      Tab: false,
      'Shift-Tab': false
    }
  })
  const complete = completion(CodeMirror, codeMirror, () => tables)
  let dialect
  let tables = []
  let typedColumns = new Set()
  let parsed = {}
  let chosenMark

  /** The text that the editor has put there itself, until somebody uses it. */
  let example = null

  codeMirror.getInputField().setAttribute('aria-label', 'SQL')
  codeMirror.on('change', () => keep(codeMirror.getValue() === example ? '' : codeMirror.getValue()))
  codeMirror.on('cursorActivity', markChosen)
  codeMirror.on('keydown', (_, event) => event.repeat && event.key === 'Enter' && (event.ctrlKey || event.metaKey) && event.preventDefault())
  codeMirror.on('inputRead', (_, change) => /^[\w.]$/.test(change.text.at(-1)) && change.origin === '+input' && complete(false))
  for (const press of ['mousedown', 'touchstart']) {
    codeMirror.on(press, () => codeMirror.getValue() === example && codeMirror.setValue(''))
  }

  const indexOf = end => codeMirror.indexFromPos(codeMirror.getCursor(end))
  const mark = ({ start, end }, options) => codeMirror.markText(codeMirror.posFromIndex(start), codeMirror.posFromIndex(end), options)

  /** The cursor moves more often than the text changes. */
  function all() {
    const text = codeMirror.getValue()
    if (text !== parsed.text || dialect !== parsed.dialect) {
      parsed = { text, dialect, statements: statements(text, dialect) }
    }
    return parsed.statements
  }

  function chosen() {
    const text = codeMirror.getValue()
    return codeMirror.somethingSelected() ? statements(text.slice(0, indexOf('to')), dialect, indexOf('from'))
      : [statementAt(all(), text, indexOf('head'))].filter(Boolean)
  }

  function markChosen() {
    chosenMark?.clear()
    if (!codeMirror.somethingSelected() && all().length > 1) {
      chosenMark = mark(chosen()[0], { className: 'next' })
    }
  }

  return {
    codeMirror,
    all,
    chosen,
    mark,
    isTypedColumn: name => typedColumns.has(name.toLowerCase()),

    useDialect(next) {
      if (next !== dialect) {
        dialect = next
        codeMirror.setOption('mode', dialect === POSTGRESQL ? 'text/x-pgsql' : 'text/x-sqlite')
        markChosen()
      }
    },

    /** Reads the names of tables and columns, and returns those of the tables. */
    async learnNames() {
      const names = types => read(`SELECT m.name AS "table", c.name, c.type FROM sqlite_schema m, pragma_table_info(m.name) c
        WHERE m.type IN (${types}) AND m.name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY m.name`)
      const [columns] = await names(`'table', 'view'`).catch(() => names(`'table'`)) // a view whose table is gone has an error
      const byTable = new Map(columns.map(({ table }) => [table, []]))
      columns.forEach(({ table, name }) => byTable.get(table).push(hintOf(name)))
      tables = [...byTable].map(([name, own]) => ({ ...hintOf(name), columns: own }))
      typedColumns = new Set(columns.map(({ name }) => name.toLowerCase()))
      columns.filter(({ type }) => /^(ANY|BLOB)?$/i.test(type)).forEach(({ name }) => typedColumns.delete(name.toLowerCase()))
      return [...byTable.keys()]
    },

    /** Shows a text unless the user has one. It is selected, so that Run runs all of it. A click or typing removes it. */
    offer(text) {
      if (codeMirror.getValue() === '' || codeMirror.getValue() === example) {
        example = text
        codeMirror.setValue(text)
        codeMirror.execCommand('selectAll')
      }
    },

    /** Makes the example the user's own text. */
    adopt() {
      example = null
      keep(codeMirror.getValue())
    }
  }
}

function keep(text) {
  try {
    sessionStorage.setItem(KEPT, text)
  } catch { // it is too long to be kept
    sessionStorage.removeItem(KEPT)
  }
}

// --- Completion

/** CodeMirror changes the `text`, and hands the `displayText` back. Keywords have none. */
const hintOf = name => ({ text: name, displayText: name })

/** Returns a function that lists the names at the cursor. It takes whether somebody has asked for them. */
function completion(CodeMirror, codeMirror, tables) {
  // Enter ends the line, unless somebody has asked for names, or gone to one.
  let isPicking = false
  const go = by => (_, list) => {
    isPicking = true
    list.moveFocus(by)
  }
  const enter = (_, list) => {
    if (isPicking) {
      list.pick()
    } else {
      list.close()
      codeMirror.execCommand('newlineAndIndent')
    }
  }

  /** CodeMirror quotes a name only if the user has begun with a quote. */
  function withQuotes(hint) {
    const name = hint.displayText
    const { keywords, atoms } = codeMirror.getMode().config
    const isPlain = /^[a-z_][a-z\d_]*$/.test(name) && !Object.hasOwn(keywords, name) && !Object.hasOwn(atoms, name)
    return !name || isPlain || hint.text.startsWith('"') ? hint : { ...hint, text: hint.text.slice(0, -name.length) + quoted(name) }
  }

  function hint() {
    const found = CodeMirror.hint.sql(codeMirror, { tables: tables() })
    return { ...found, list: found.list.map(withQuotes) }
  }

  return isAsked => {
    isPicking = isAsked
    codeMirror.showHint({ hint, completeSingle: false, extraKeys: { Enter: enter, Down: go(1), Up: go(-1) } })
  }
}

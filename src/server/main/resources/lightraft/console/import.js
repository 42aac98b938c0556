// The dialog that imports a file into a table.
import { ask, confirm, h, plural, sentence } from './console.js'

const RETRY_MILLIS = 200

/** The options of /db/import, which its messages name as they are on the command line. */
const OPTIONS = {
  header: [['true', 'yes (--header)'], ['false', 'no (--no-header)']],
  decimal: [['point', 'point: 1,234.5'], ['comma', 'comma: 1.234,5']],
  format: ['csv', 'tsv', 'json', 'ndjson', 'sqlite'].map(name => [name, name]),
  'ignore-unknown': [['true', 'yes']],
  ragged: [['true', 'yes: rows may have fewer or more fields']],
  exact: [['true', 'yes: the file is an exact export']],
  delimiter: 'one character, or tab',
  quote: 'one character, none or loose',
  skip: 'number of lines',
  'skip-last': 'number of lines',
  encoding: 'if not UTF-8, such as windows-1252',
  null: 'text that means NULL',
  text: 'columns to keep as text',
  key: 'JSON key that holds the rows'
}

const field = (name, label, control) => [h('label', { for: `import-${name}` }, label), Object.assign(control, { id: `import-${name}`, name })]

const option = ([name, hint]) => field(name, `--${name}`, Array.isArray(hint)
  ? h('select', null, [['', 'default'], ...hint].map(([value, text]) => h('option', { value }, text)))
  : h('input', { placeholder: hint }))

/** @param done is called with the name of the first table that was imported */
export const importButton = done => h('button', { type: 'button', click: () => open(done) }, 'Import a file')

function open(done) {
  const file = h('input', { type: 'file', required: true })
  const options = h('details', null, h('summary', null, 'Options'), Object.entries(OPTIONS).map(option))
  const content = h('div', null, field('file', 'File', file),
    field('table', 'Table', h('input', { placeholder: 'named after the file' })), options)
  let running
  confirm({
    title: 'Import a file',
    text: 'Creates or fills a table from CSV, TSV, JSON or NDJSON, or adds the tables of a SQLite file. All rows are imported, or none.',
    content,
    button: 'Import',
    act: async () => {
      const query = new URLSearchParams({ name: file.files[0].name })
      content.querySelectorAll('input, select').forEach(input => input !== file && input.value && query.set(input.name, input.value))
      running = start(query, file.files[0])
      const { tables, notes } = await running.result.catch(e => {
        options.open ||= e.status < 500 && !running.isCancelled // an option may help
        throw e
      })
      done(tables[0].name).catch(() => {}) // the rows are in, even if they can’t be shown
      return [running.isCancelled && 'It was too late to cancel.',
        ...tables.map(table => `Imported ${plural(table.rows, 'row')} into ${table.name}.`), ...notes.map(sentence)].filter(Boolean).join(' ')
    },
    stop: () => running.cancel()
  })
}

/** Begins an import. The upload is cut only when the node has promised to import nothing, so the outcome is always known. */
function start(query, file) {
  const id = crypto.getRandomValues(new Uint32Array(4)).join('-')
  const upload = new AbortController()
  let hasEnded = false
  const result = ask(`db/import?${query}&id=${id}`, { method: 'POST', body: file, signal: upload.signal }).catch(e => {
    if (upload.signal.aborted) {
      throw new Error('the import was cancelled. Nothing was imported')
    }
    throw e.status ? e : new Error(`${e.message}. Check whether the rows were imported before retrying`)
  }).finally(() => { hasEnded = true })

  return {
    result,
    isCancelled: false,
    async cancel() {
      this.isCancelled = true
      while (!hasEnded) { // the import may not have reached the node yet
        const { cancelled } = await ask(`db/cancel-import?id=${id}`, { method: 'POST' }).catch(() => ({}))
        if (cancelled) {
          upload.abort()
        }
        await new Promise(resolve => setTimeout(resolve, RETRY_MILLIS))
      }
    }
  }
}

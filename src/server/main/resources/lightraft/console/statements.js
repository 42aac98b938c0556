// What each shape of statement has cost the cluster, the most expensive first.
import { ask, count, duration, fill, h, plural, sentence } from './console.js'
import { tree } from './plan.js'

const PAUSE_MILLIS = 3000
const SHOWN = 100

/** The table can be sorted by each of these fields. */
const COLUMNS = [
  { name: 'Running', field: 'runningMillis', format: duration },
  { name: 'Waiting', field: 'waitingMillis', format: duration },
  { name: 'Calls', field: 'calls', format: count },
  { name: 'Running per call', field: 'meanMillis', format: duration },
  { name: 'Rows', field: 'rows', format: count }
]

export default function statements(root) {
  const note = h('p.muted')
  const grid = h('table.wide')
  const table = h('div.card', { hidden: true }, h('div.scroll', null, grid))
  root.append(h('div', null, h('h1', null, 'Statements'), note), table)

  /** The texts of those whose plan is shown. */
  const opened = new Set()
  let order = COLUMNS[0]
  let report

  async function look() {
    if (root.isConnected && !document.hidden) {
      try {
        report = await ask('admin/statements')
        show()
      } catch (e) {
        note.textContent = sentence(e.message)
      }
    }
    setTimeout(look, PAUSE_MILLIS)
  }

  function show() {
    const all = report.statements
      .map(one => ({ ...one, meanMillis: one.runningMillis / Math.max(1, one.calls) }))
      .sort((a, b) => b[order.field] - a[order.field])
    note.textContent = [
      `${plural(all.length, 'statement')} on all nodes since they started${all.length > SHOWN ? `; these are the first ${SHOWN}` : ''}.`,
      'One that runs long may need an index. One that waits long is held up by others.',
      ...report.unanswered.map(id => `Node ${id} did not answer, and is not included.`)
    ].join(' ')
    table.hidden = !all.length
    fill(grid, [h('thead', null, h('tr', null, h('th', null, 'Statement'), COLUMNS.map(heading))), ...all.slice(0, SHOWN).map(rows)])
  }

  function heading(column) {
    const sort = () => {
      order = column
      show()
    }
    return h('th.number', { 'aria-sort': column === order && 'descending' }, h('button.quiet', { click: sort }, column.name))
  }

  function rows(one) {
    const isOpen = Boolean(one.plan) && opened.has(one.sql)
    const toggle = () => {
      if (!opened.delete(one.sql)) {
        opened.add(one.sql)
      }
      show()
    }
    const text = h('code', null, one.whole ? one.sql : `${one.sql}…`)
    return h('tbody', null,
      h('tr', null,
        h('td.statement', null,
          one.plan ? h('button.quiet', { click: toggle, 'aria-expanded': String(isOpen), title: 'Show its plan' }, text) : text,
          one.scans && h('span.mark', null, 'scans a table')),
        COLUMNS.map(({ name, field, format }) => h('td.number', { 'data-name': name }, format(one[field])))),
      isOpen && h('tr', null, h('td', { colspan: COLUMNS.length + 1 },
        tree(one.plan), h('a', { href: `#sql/${encodeURIComponent(one.sql)}` }, 'Open in the editor'))))
  }

  look()
}

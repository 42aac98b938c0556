// How SQLite goes about a statement, as a tree.
import { h, read } from './console.js'
import { parameters } from './text.js'

/** Reading all of a table is what makes most statements slow. An index that has all that is asked for is read whole, too. */
function kind(detail) {
  return /^SCAN (?!CONSTANT|\()/.test(detail) && !/VIRTUAL TABLE/.test(detail) ? 'scan' : /TEMP B-TREE|AUTOMATIC/.test(detail) ? 'sort' : ''
}

const NOTES = { scan: 'reads all rows', sort: 'sorts or builds a temporary index on every run' }

export async function plan(sql) {
  const bare = sql.replace(/^\s*EXPLAIN\s+(QUERY\s+PLAN\s+)?/i, '')
  const [rows] = await read([`EXPLAIN QUERY PLAN ${bare}`, ...parameters(bare).map(() => null)])
  return tree(rows)
}

/** @param rows of EXPLAIN QUERY PLAN */
export function tree(rows) {
  const below = parent => {
    const children = rows.filter(row => row.parent === parent)
    return children.length ? h('ul', null, children.map(({ id, detail }) => h('li', null,
      h('span', { class: kind(detail) }, detail), kind(detail) && h('em', { class: kind(detail) }, NOTES[kind(detail)]), below(id)))) : null
  }
  return h('div.plan', null, below(0) ?? h('p.muted', null, 'No query plan: this statement reads no rows.'))
}

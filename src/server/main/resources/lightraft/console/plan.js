// How SQLite goes about a statement, as a tree.
import { h, read } from './console.js'
import { is, parameters, statements } from './text.js'

/** Reading all of a table is what makes most statements slow. An index that has all that is asked for is read whole, too. */
function kind(detail) {
  if (/^SCAN (?!CONSTANT|\()/.test(detail) && !/VIRTUAL TABLE/.test(detail)) {
    return 'scan'
  }
  return /TEMP B-TREE|AUTOMATIC/.test(detail) ? 'sort' : ''
}

const NOTES = { scan: 'reads all rows', sort: 'sorts or builds a temporary index on every run' }

/** Returns the statement that asks for the plan of another, with the same values and places in the editor. */
export function explaining(statement) {
  const { text, tokens, start } = statement
  const first = tokens.find((token, i) => !is(token, ['EXPLAIN', 'QUERY', 'PLAN'][i])) ?? tokens[0]
  const prefix = statements('EXPLAIN QUERY PLAN')[0]
  return {
    ...statement,
    text: `${prefix.text} ${text.slice(first.start - start)}`,
    tokens: [...prefix.tokens, ...tokens.slice(tokens.indexOf(first))],
    start: first.start - prefix.text.length - 1
  }
}

export const isPlan = ({ tokens }) => is(tokens[0], 'EXPLAIN') && is(tokens[1], 'QUERY')

/** Asks for the plan of a statement in SQLite's SQL, without values. */
export async function plan(sql) {
  const [statement] = statements(sql)
  const [rows] = await read([explaining(statement).text, ...parameters(statement).map(() => null)])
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

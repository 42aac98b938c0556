// Where in the text of a statement an error is. SQLite says what is wrong, and rarely where.
import { ask } from './console.js'
import { tokens } from './text.js'

/** What each finds is a name or a keyword of the statement. */
const NAMED = [
  /^table \S+ has no column named (\S+)/,
  /^(?:no such [\w ]+|ambiguous column name|duplicate column name): (.+?)(?: \(|$)/,
  /^misuse of [\w ]+?:? (\w+)\(\)/,
  /^wrong number of arguments to function (\w+)/,
  /^table (\S+) has \d+ columns? but/,
  /^(?:table|view|index|trigger) "?(.+?)"? already exists/,
  /^there is already an? \w+ named (\S+)/,
  /constraint failed: \w+\.(\w+)/,
  /^all (VALUES) must have/,
  /left and right of (\w+)/,
  /before (HAVING)$/,
  /^(\w+)(?: INTO)? is not available/,
  /^"(\w+)" (?:is reserved|can't be part of a write)/
]

/** @return where it begins and ends in the whole text, of which the statement is a part; null when nothing tells */
export async function find(message, { text, start }) {
  const all = tokens(text)
  const near = /^near "([\s\S]+)": syntax error/.exec(message)?.[1]
  const unknown = /^unrecognized token: "([\s\S]+)"$/.exec(message)?.[1]
  const spot = near ? await nearest(near, text, all.filter(token => token.text === near))
    : unknown ? { start: text.indexOf(unknown), end: text.indexOf(unknown) + unknown.length }
      : message === 'incomplete input' ? all.at(-1)
        : named(message, all)
  return spot && spot.start >= 0 ? { start: start + spot.start, end: start + spot.end } : null
}

function named(message, all) {
  const [last, table] = NAMED.map(pattern => pattern.exec(message)?.[1]).find(Boolean)?.replace(/\(\)$/, '').toLowerCase().split('.').reverse() ?? []
  const spots = all.map((token, i) => ({ ...token, i })).filter(token => last && token.name?.toLowerCase() === last)
  return spots.find(({ i }) => all[i - 1]?.text === '.' && all[i - 2].name?.toLowerCase() === table) ?? spots[0]
}

/** Of several places the one where the shortest text ends that has the same error. */
async function nearest(near, text, spots) {
  if (spots.length < 2) {
    return spots[0]
  }
  const tries = spots.slice(0, 50).map(token => `EXPLAIN ${text.slice(0, token.end)}`)
  const { results } = await ask('db/query?level=none', { method: 'POST', body: tries }).catch(() => ({ results: [] }))
  return spots[results.findIndex(result => result.error?.startsWith(`near "${near}"`))] ?? spots[0]
}

// Where in the text of a statement an error is. SQLite says what is wrong, and rarely where.
import { ask, asOwn } from './console.js'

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

/** @return where it begins and ends in the whole text, of which the statement is a part; nothing if the message doesn't tell */
export async function find(message, statement) {
  const { text, tokens, start } = statement
  const near = /^near "([\s\S]+)": syntax error/.exec(message)?.[1]
  const unknown = /^unrecognized token: "([\s\S]+)"$/.exec(message)?.[1]
  if (near) {
    return nearest(near, statement, tokens.filter(token => token.text === near))
  } else if (unknown && text.includes(unknown)) {
    return { start: start + text.indexOf(unknown), end: start + text.indexOf(unknown) + unknown.length }
  }
  return message === 'incomplete input' ? tokens.at(-1) : named(message, tokens)
}

function named(message, all) {
  const [last, table] = NAMED.map(pattern => pattern.exec(message)?.[1]).find(Boolean)?.replace(/\(\)$/, '').toLowerCase().split('.').reverse() ?? []
  const spots = all.map((token, i) => ({ ...token, i })).filter(token => last && token.name?.toLowerCase() === last)
  return spots.find(({ i }) => all[i - 1]?.text === '.' && all[i - 2].name?.toLowerCase() === table) ?? spots[0]
}

/** Of several places the one where the shortest text ends that has the same error. */
async function nearest(near, { text, start }, spots) {
  if (spots.length < 2) {
    return spots[0]
  }
  const tries = spots.slice(0, 50).map(token => asOwn(`EXPLAIN ${text.slice(0, token.end - start)}`))
  const { results } = await ask('db/query?level=none', { method: 'POST', body: tries }).catch(() => ({ results: [] }))
  return spots[results.findIndex(result => result.error?.startsWith(`near "${near}"`))] ?? spots[0]
}

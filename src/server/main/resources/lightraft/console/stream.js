// The way of statements to the node, and of their rows back. A transaction keeps its stream there until it ends.
import { NoAnswer, Refusal, ask, isDown, lost, send } from './console.js'
import { isRead, tokens } from './text.js'

/** How many rows come at once. */
export const ROWS = 1000

const LEAVE_MILLIS = 3000

/** How the line of a row begins. Most may be passed over, which takes no time unless they are parsed. */
const ROW = '{"type":"row"'

/** By which the node knows a transaction again; null outside of one. */
let baton = null

export const inTransaction = () => baton !== null

const begins = one => /^(BEGIN|SAVEPOINT)$/i.test(tokens(one.text)[0]?.text)

/**
 * Runs statements until one fails: the error then has its number, `step`, and the `answers` before it.
 *
 * @param all each with its `text`, its `args`, and the `level` of freshness
 * @param skip how many rows of the last one are known already
 * @param signal cancels them, and the transaction with them
 */
export async function run(all, { skip = 0, signal }) {
  const lasting = inTransaction() || all.some(begins)
  const steps = all.map((one, i) => ({ condition: i ? { type: 'ok', step: i - 1 } : null, stmt: { sql: one.text, want_rows: true, args: one.args } }))
  const ending = new AbortController()
  signal.addEventListener('abort', () => ending.abort())
  let last = baton
  try {
    const response = await send(`v3/cursor?timeout=${isDown() ? 3 : 60}s&level=${all[0].level}`, {
      method: 'POST', body: { baton, batch: { steps } }, signal: ending.signal
    })
    const answers = []
    let whole = false // a proxy may give a cut answer a proper end
    for await (const text of lines(response.body)) {
      const answer = answers.at(-1)
      if (!text.startsWith(ROW)) {
        const line = JSON.parse(text)
        if ('baton' in line) {
          last = line.baton
        } else if (line.type === 'step_begin') {
          answers[line.step] = { columns: line.cols, rows: [], more: false }
        } else if (line.type === 'step_end') {
          answer.changed = line.affected_row_count
        } else if (line.type === 'replication_index') {
          whole = true
        } else if (line.type === 'step_error' || line.type === 'error') {
          throw Object.assign(new Refusal(400, line.error.message), { step: line.step, answers: answers.slice(0, line.step ?? 0) })
        }
      } else if (answer.rows.length === ROWS) {
        answer.more = true
        // To hang up would end a transaction, and what writes comes to its own end.
        if (!lasting && answers.length === all.length && isRead(all.at(-1).text)) {
          ending.abort()
          last = null
          whole = true
          break
        }
      } else if (skip > 0) {
        skip--
      } else {
        answer.rows.push(JSON.parse(text).row)
      }
    }
    if (!whole) {
      throw new NoAnswer()
    }
    return answers
  } finally {
    await settle(signal.aborted ? null : last, lasting)
  }
}

/** Only the node knows whether a transaction goes on: an error, a pause or another leader may have ended it. */
async function settle(last, lasting) {
  baton = null
  if (last && lasting) {
    const told = await pipeline(last, { type: 'get_autocommit' }).catch(() => null)
    if (told?.results[0].response?.is_autocommit === false) {
      baton = told.baton
    }
    last = told?.baton
  }
  if (last && !baton) {
    pipeline(last, { type: 'close' }).catch(() => {})
  }
}

/** Others may want to write. */
export async function leave() {
  if (baton) {
    const closing = pipeline(baton, { type: 'close' }, true).catch(() => {})
    baton = null
    await Promise.race([closing, new Promise(resolve => setTimeout(resolve, LEAVE_MILLIS))])
  }
}

const pipeline = (known, request, keepalive) => ask('v3/pipeline', { method: 'POST', body: { baton: known, requests: [request] }, keepalive })

export async function* lines(stream) {
  const reader = stream.pipeThrough(new TextDecoderStream()).getReader()
  let rest = ''
  const next = () => reader.read().catch(lost)
  for (let part = await next(); !part.done; part = await next()) {
    const all = (rest + part.value).split('\n')
    rest = all.pop()
    yield* all.filter(Boolean)
  }
  if (rest.trim()) {
    yield rest
  }
}

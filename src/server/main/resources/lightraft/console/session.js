// The tab's session on the node, which holds its settings and its transaction from one run to the next.
import { NoAnswer, Refusal, ask, isDown, lines, send } from './console.js'
import { isSetting } from './text.js'

/** How many rows come at once. */
export const ROWS = 1000

const CHOSEN_DIALECT = 'lightraft.dialect'
const LEAVE_MILLIS = 3000

/** How the line of a row begins. Most may be passed over, which takes no time unless they are parsed. */
const ROW = '{"type":"row"'

/** What the node has last said about the session. The zone is null until then. */
export const session = { inTransaction: false, dialect: sessionStorage.getItem(CHOSEN_DIALECT) ?? 'sqlite', zone: null }

/** By which the node knows the session again; null if there is none. */
let baton = null
let hasSettings = false

/** A baton works once, so requests take turns. */
let queue = Promise.resolve()

function inTurn(request) {
  const done = queue.then(request)
  queue = done.catch(() => {})
  return done
}

const bodyOf = statements => ({ baton, batch: { steps: statements.map(({ text, args }) => ({ stmt: { sql: text, args } })) } })

function queryOf(options) {
  const dialect = sessionStorage.getItem(CHOSEN_DIALECT)
  return new URLSearchParams(dialect ? { ...options, dialect } : options)
}

const askState = () => exchange([], { level: 'none' })

/** Asks the node how the session is, unless it has something whose loss the next statement must report. */
export const refresh = () => inTurn(() => hasSettings || session.inTransaction || askState()).catch(() => {})

export function chooseDialect(dialect) {
  sessionStorage.setItem(CHOSEN_DIALECT, dialect)
  return inTurn(askState)
}

/**
 * Runs a statement. Its error has `lostSettings` if a session has ended that had some.
 *
 * @param statement with its `args`, and the `level` of freshness
 * @param skip how many of its rows are known already
 * @param signal cancels it, and ends the session
 * @return its `columns`, its `rows`, whether there are `more`, and how many were `changed`
 */
export const run = (statement, { skip = 0, signal }) => inTurn(async () => {
  const answer = await exchange([statement], { level: statement.level, skip, signal })
  hasSettings ||= isSetting(statement)
  return answer
})

/** Runs a query, and returns the response with all its rows as CSV. */
export const csvOf = (statement, separator) => inTurn(() => send(`console/csv?${queryOf({ separator, level: statement.level })}`, {
  method: 'POST', body: bodyOf([statement]), accept: 'text/csv'
}))

async function exchange(statements, options) {
  const { level, skip = 0, signal } = options
  const query = queryOf({ timeout: isDown() ? '3s' : '60s', level, rows: skip + ROWS + 1 })
  const isReplaceable = baton !== null && !hasSettings && !session.inTransaction
  try {
    const response = await send(`console/sql?${query}`, { method: 'POST', body: bodyOf(statements), signal })
    return await answerIn(response, skip)
  } catch (e) {
    const isExpired = e.code === 'STREAM_EXPIRED'
    if (isExpired || !(e instanceof Refusal)) {
      e.lostSettings = hasSettings
      end()
    }
    if (isExpired && isReplaceable) { // nothing has run, and a new session is as good
      return exchange(statements, options)
    }
    throw e
  }
}

async function answerIn(response, skip) {
  const answer = { columns: [], rows: [], more: false }
  let failure
  let isWhole = false // a proxy may give a cut answer a proper end
  let seen = 0
  for await (const text of lines(response.body)) {
    if (text.startsWith(ROW)) {
      seen++
      answer.more = seen > skip + ROWS
      if (seen > skip && !answer.more) {
        answer.rows.push(JSON.parse(text).row)
      }
      continue
    }
    const line = JSON.parse(text)
    if ('baton' in line) {
      baton = line.baton
    } else if (line.type === 'step_begin') {
      answer.columns = line.cols
    } else if (line.type === 'step_end') {
      answer.changed = line.affected_row_count
    } else if (line.type === 'step_error') {
      failure = Object.assign(new Refusal(400, line.error.message), { code: line.error.code })
    } else if (line.type === 'session') {
      Object.assign(session, { inTransaction: line.in_transaction, dialect: line.dialect, zone: line.zone })
      isWhole = true
    }
  }
  if (!isWhole) {
    throw new NoAnswer()
  } else if (failure) {
    throw failure
  }
  return answer
}

/** Forgets the session, and has the node roll back its transaction. */
function end() {
  const body = { baton, requests: [{ type: 'close' }] }
  baton = null
  hasSettings = session.inTransaction = false
  return body.baton && ask('v3/pipeline', { method: 'POST', body, keepalive: true }).catch(() => {})
}

/** Ends the session, as others may wait for its transaction. */
export const leave = () => Promise.race([end(), new Promise(resolve => setTimeout(resolve, LEAVE_MILLIS))])

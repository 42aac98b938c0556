// Runs the editor's statements in turn until one fails, and tells what has become of each, and of the transaction.
import { Refusal } from './console.js'
import { run, session } from './session.js'
import { POSTGRESQL, isEnd, isRead, statements } from './text.js'

/** The code of each dialect. */
const UNKNOWN_OUTCOMES = ['OUTCOME_UNKNOWN', '08007']
const ROLLED_BACK = 'The transaction was rolled back.'

/**
 * Returns the `answers` of the statements that have succeeded; one that `isUndone` was rolled back later. If a statement
 * has failed, also that as `failed`, its `error`, and `notes` on the consequences.
 *
 * @param options those of the session's `run`
 */
export async function runScript(all, options) {
  const answers = []
  let uncommitted = []
  let hasBegun = false
  for (const statement of all) {
    const wasOpen = session.inTransaction
    try {
      answers.push(await run(statement, options))
    } catch (error) {
      if (hasBegun && session.inTransaction) { // the rest of it won't run, and its locks would stay
        await run({ ...statements('ROLLBACK')[0], level: statement.level }, {}).catch(() => {}) // a failure ends the session
      }
      const note = noteOn(statement, error, wasOpen)
      uncommitted.forEach(answer => { answer.isUndone = note === ROLLED_BACK })
      const notes = [notRun(all.length - answers.length - 1), note, error.lostSettings && 'The session has ended, so its settings are reset.']
      return { answers, failed: statement, error, notes: notes.filter(Boolean) }
    }
    if (session.inTransaction) {
      uncommitted.push(answers.at(-1))
      hasBegun ||= !wasOpen
    } else {
      uncommitted.forEach(answer => { answer.isUndone = !isEnd(statement) })
      uncommitted = []
      hasBegun = false
    }
  }
  return { answers }
}

function notRun(count) {
  return count > 0 && (count === 1 ? 'The following statement was not run.' : `The following ${count} statements were not run.`)
}

function noteOn(statement, error, wasOpen) {
  const isUnknown = !(error instanceof Refusal) || UNKNOWN_OUTCOMES.includes(error.code)
  if (session.inTransaction) {
    return session.dialect === POSTGRESQL ? 'The transaction is aborted: roll it back.' : 'The transaction is still open.'
  } else if (wasOpen && !(isUnknown && isEnd(statement))) {
    return ROLLED_BACK
  }
  return isUnknown && !isRead(statement) && 'A write may have been applied: check before retrying.'
}

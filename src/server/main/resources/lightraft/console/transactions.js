// The open transactions of all nodes' clients, who waits for whom, and the statements that take the write lock or conflict.
import { ask, confirm, count, duration, fill, h, may, plural, sentence, time } from './console.js'

const PAUSE_MILLIS = 1000
const TIMEOUT_MILLIS = 15_000

export default function transactions(root) {
  const note = h('p.muted')
  const figures = h('dl.figures')
  const holder = h('section.card.holder', { hidden: true })
  const open = section('Open transactions', 'None at the moment.',
    h('th', null, 'First statement'), h('th', null, 'Client'), h('th', null, 'Mode'), h('th', null, 'State'), h('th.number', null, 'Age'), h('th'))
  const waits = section('Waiting for other transactions', 'None at the moment.',
    h('th', null, 'Statement'), h('th', null, 'Waits for'), h('th.number', null, 'Waited'), h('th', null, 'Blocked by'), h('th'))
  const causes = section('Statements that took the write lock', 'None so far.',
    h('th', null, 'Statement'), h('th', null, 'Reason'), h('th.number', null, 'Times'), h('th.number', null, 'Last'))
  const conflicts = section('Conflicts by statement', 'None so far.',
    h('th', null, 'Statement'), h('th', null, 'Id in metrics'), h('th.number', null, 'Conflicts'), h('th.number', null, 'Last'))
  root.append(h('div.head', null, h('div', null, h('h1', null, 'Transactions'), note)), figures, holder, waits.card, open.card, causes.card, conflicts.card)

  async function look() {
    if (root.isConnected && !document.hidden) {
      try {
        show(await ask('admin/transactions', { within: TIMEOUT_MILLIS }))
        root.classList.remove('stale')
      } catch (e) {
        note.textContent = sentence(e.message)
        root.classList.add('stale')
      }
    }
    setTimeout(look, PAUSE_MILLIS)
  }

  function show(report) {
    const { lockWaits, groups, rowLocks, lockCauses } = report
    note.textContent = `Transactions run on the leader, node ${report.leaderId}. Totals are since that node started.`
    fill(figures, [
      ['Open', count(report.open.length)],
      ['Waiting for the lock', count(report.waiting)],
      lockWaits.count ? ['Mean lock wait', duration(lockWaits.totalMillis / lockWaits.count), `recently up to ${duration(lockWaits.longestMillis)}`]
        : ['Mean lock wait', '–'],
      ['Waiting for rows', count(rowLocks.waiting), plural(rowLocks.deadlocks, 'deadlock', 'deadlocks')],
      ['Conflicts', count(report.conflicts.count)],
      groups.count ? ['Mean group commit size', (groups.transactions / groups.count).toFixed(1), `largest ${count(groups.largest)}`]
        : ['Mean group commit size', '–']
    ].map(([name, value, more]) => h('div', null, h('dt', null, name), h('dd', null, value, more && h('small', null, more)))))
    holder.hidden = false // also without a holder, or the buttons below would move as holders come and go
    fill(holder, report.holder ? holderCard(report.holder, report.waiting)
      : [h('div.title', null, h('h2', null, 'Write lock')), h('p.muted', null, 'No transaction holds it.')])
    waits.show(report.open.flatMap(one => waitRows(one, report.open)))
    causes.show(lockCauses.map(causeRow))
    open.show(report.open.map(transactionRow))
    conflicts.show(report.conflicts.statements.map(conflictRow))
  }

  look()
}

function section(title, whenEmpty, ...columns) {
  const body = h('tbody')
  const table = h('div.scroll', { hidden: true }, h('table.wide', null, h('thead', null, h('tr', null, columns)), body))
  const none = h('p.muted', { hidden: true }, whenEmpty)
  return {
    card: h('section.card', { 'aria-label': title }, h('h2', null, title), none, table),
    show(rows) {
      table.hidden = !rows.length
      none.hidden = !table.hidden
      fill(body, rows)
    }
  }
}

const client = one => `${one.client || 'a client'} at node ${one.nodeId}`
const state = one => (one.state === 'IDLE' ? `idle for ${duration(one.idleMillis)}` : one.state.toLowerCase())
const statement = one => (one.firstStatement ? h('code', null, one.firstStatement) : h('span.muted', null, 'No statement yet'))

function holderCard(one, waiting) {
  return [
    h('div.title', null, h('h2', null, `Write lock held for ${duration(one.lockMillis)}`), endButton(one, 'button', 'End transaction')),
    h('p', null, `By ${client(one)}, ${state(one)}. ${waiting ? `${plural(waiting, 'writer is', 'writers are')} waiting.` : 'Nobody is waiting.'}`,
      one.lockCause && ` It took the lock because ${one.lockCause.explanation}.`),
    h('p', null, one.lockCause && one.lockCause.reason !== 'BEGIN_IMMEDIATE' ? h('code', null, one.lockCause.statement) : statement(one))
  ]
}

/** Leaves out blockers that only queue for the same lock, or a long queue would have a row for each pair. */
function waitRows(one, all) {
  const wait = one.waitsFor
  const blockers = all.filter(other => wait?.blockers.includes(other.id))
  const holders = blockers.filter(other => other.waitsFor?.lock !== wait.lock)
  return (holders.length ? holders : blockers.slice(0, 1)).map(blocker => h('tr', null,
    h('td', null, h('code', null, one.state === 'COMMITTING' ? 'COMMIT' : one.statement), h('div.muted', null, client(one))),
    h('td', { 'data-name': 'Waits for' }, wait.lock ?? 'the write lock'),
    h('td.number', { 'data-name': 'Waited' }, duration(wait.millis)),
    h('td', { 'data-name': 'Blocked by' }, h('div', null,
      h('code', null, wait.lock ? blocker.lockingStatement : blocker.statement),
      h('div.muted', null, `${client(blocker)}, ${state(blocker)}`))),
    h('td.number', { 'data-name': '' }, endButton(blocker, 'button.quiet', 'End blocker'))))
}

function causeRow(one) {
  return h('tr', null,
    h('td', null, h('code', null, one.cause.statement)),
    h('td', { 'data-name': 'Reason' }, sentence(one.cause.explanation)),
    h('td.number', { 'data-name': 'Times' }, count(one.count)),
    h('td.number', { 'data-name': 'Last' }, time(one.lastMillis)))
}

function transactionRow(one) {
  return h('tr', null,
    h('td', null, statement(one)),
    h('td', { 'data-name': 'Client' }, client(one)),
    h('td', { 'data-name': 'Mode' }, one.mode.toLowerCase().replace('_', ' '), one.lockMillis != null && [' ', h('span.open', null, 'holds the lock')]),
    h('td', { 'data-name': 'State' }, state(one)),
    h('td.number', { 'data-name': 'Age' }, duration(one.ageMillis)),
    h('td.number', { 'data-name': '' }, endButton(one, 'button.quiet', 'End')))
}

function conflictRow(one) {
  return h('tr', null,
    h('td', null, one.sql && h('code', null, one.sql), h('div.muted', null, sentence(one.cause))),
    h('td', { 'data-name': 'Id in metrics' }, one.id),
    h('td.number', { 'data-name': 'Conflicts' }, count(one.count)),
    h('td.number', { 'data-name': 'Last' }, time(one.lastMillis)))
}

/** The id is in the markup because fill() keeps a button that looks the same, along with its listener. */
function endButton(one, tag, text) {
  return may('admin') && one.state !== 'COMMITTING' && h(tag, {
    'data-id': one.id,
    click: () => confirm({
      title: 'End this transaction?',
      text: `The transaction of ${client(one)} is rolled back. The client gets an error, and can retry.`,
      content: h('p', null, statement(one)),
      button: 'Roll back',
      danger: true,
      act: async () => {
        await ask(`admin/transactions/${one.id}`, { method: 'DELETE' })
      }
    })
  }, text)
}

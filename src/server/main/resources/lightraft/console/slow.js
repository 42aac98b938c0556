// The statements that took long of late, on all nodes.
import { ask, count, duration, fill, h, plural, sentence, time } from './console.js'
import { plan } from './plan.js'

const PAUSE_MILLIS = 5000
const COLUMNS = ['Count', 'Mean', 'Mean wait', 'Longest', 'Last', 'Node']
/** One that was cancelled, or ran out of time, is "refused" to programs. */
const ENDS = { failed: 'failed', refused: 'not finished', unknown: 'outcome unknown' }

export default function slow(root) {
  const note = h('p.muted')
  const head = h('thead', null, h('tr', null, h('th', null, 'Statement'), COLUMNS.map(name => h('th.number', null, name))))
  const grid = h('table.wide', null, head)
  const none = h('div.card.empty', { hidden: true }, h('h2', null, 'No slow statements yet'), h('p.muted', null,
    'Slow statements appear here with their query plans. Full table scans are highlighted.'))
  const table = h('div.card', { hidden: true }, h('div.scroll', null, grid))
  root.append(h('div', null, h('h1', null, 'Slow statements'), note), none, table)

  async function look() {
    if (root.isConnected && !document.hidden) {
      try {
        show(await ask('admin/slow'))
      } catch (e) {
        note.textContent = sentence(e.message)
      }
    }
    setTimeout(look, PAUSE_MILLIS)
  }

  function show({ nodes, unanswered }) {
    const all = merge(nodes)
    const limits = nodes.flatMap(node => node.slowMillis ?? [])
    const limit = !limits.length ? 'No threshold for slow statements is set (slowStatementMs)'
      : `${all.length ? 'Statements that took' : 'No statement took'} ${duration(Math.min(...limits))} or longer since the nodes started`
    note.textContent = `${limit}${all.length ? ', newest first' : ''}.${
      unanswered.length ? ` Not included: ${unanswered.map(id => `node ${id}`).join(', ')} did not answer.` : ''}`
    table.hidden = !all.length
    none.hidden = all.length || !limits.length
    if (!grid.querySelector('.plan')) { // one that somebody reads stays where it is
      fill(grid, [head, ...all.map(rows)])
    }
  }

  look()
}

/** The same statement of several nodes is one. */
function merge(nodes) {
  const all = new Map()
  nodes.forEach(({ nodeId, statements }) => statements.forEach(one => {
    const key = `${one.together > 1} ${one.sql}`
    const known = all.get(key)
    all.set(key, known ? {
      ...known,
      count: known.count + one.count,
      totalMillis: known.totalMillis + one.totalMillis,
      waitingMillis: known.waitingMillis + one.waitingMillis,
      longestMillis: Math.max(known.longestMillis, one.longestMillis),
      lastMillis: Math.max(known.lastMillis, one.lastMillis),
      nodes: [...known.nodes, nodeId]
    } : { ...one, nodes: [nodeId] })
  }))
  return [...all.values()].sort((a, b) => b.lastMillis - a.lastMillis)
}

/** Of today, mostly. */
function when(at) {
  const day = new Date(at).toLocaleDateString('en-CA')
  return day === new Date().toLocaleDateString('en-CA') ? time(at) : `${day} ${time(at)}`
}

function rows(one) {
  const runs = one.translated ?? one.sql
  const hasPlan = one.whole && /^\s*(SELECT|WITH|INSERT|UPDATE|DELETE|REPLACE|VALUES)\b/i.test(runs)
  const below = h('tr', { hidden: true }, h('td', { colspan: COLUMNS.length + 1 }))
  const toggle = async event => {
    below.hidden = !below.hidden
    event.currentTarget.setAttribute('aria-expanded', !below.hidden)
    if (below.hidden) {
      below.firstChild.replaceChildren()
    } else {
      below.firstChild.replaceChildren(await plan(runs).catch(e => h('p.problem', null, e.message)),
        h('a', { href: `#sql/${encodeURIComponent(one.sql)}` }, 'Open in the editor'))
    }
  }
  return h('tbody', null, h('tr', null,
    h('td.statement', null, hasPlan ? h('button.quiet', { click: toggle, 'aria-expanded': 'false', title: 'Show its plan' }, h('code', null, one.sql))
      : h('code', null, one.sql),
    one.together > 1 && h('small.muted', null, `and ${plural(one.together - 1, 'other')} in one request`),
    one.outcome !== 'done' && h('span.mark', null, ENDS[one.outcome])),
    [count(one.count), duration(one.totalMillis / one.count), duration(one.waitingMillis / one.count),
      duration(one.longestMillis), when(one.lastMillis), one.nodes.join(', ')]
      .map((value, i) => h('td.number', { 'data-name': COLUMNS[i] }, value))), below)
}

// The cluster as it is now, and since somebody looks: how far each node has the log, who leads, who is missing.
import { ask, bytes, confirm, count, duration, fill, h, may, plural, sentence, time, tone, watch } from './console.js'

const KEPT_SECONDS = 600
const SHORTEST_SECONDS = 20
const KEPT_EVENTS = 50
const LONGEST_GAP_MILLIS = 5000
const HISTORY = 'lightraft.history'

export const color = id => `var(--node-${id % 8})`
const swatch = id => {
  const mark = h('i.swatch')
  mark.style.background = color(id)
  return mark
}
const paint = name => getComputedStyle(document.body).getPropertyValue(name).trim()

const ROLES = {
  LEADER: 'Leader', FOLLOWER: 'Follower', LEARNER: 'Learner', CANDIDATE: 'Candidate', PRE_CANDIDATE: 'Candidate',
  BLANK: 'No data yet', REMOVED: 'Removed', STOPPED: 'Stopped'
}

/** An instance of an application need not open one. */
const hasHttpPort = node => !node.httpAddress.endsWith(':0')

export default function cluster(root) {
  const headline = h('h1', { role: 'status' }, 'Loading…')
  const further = h('p', { hidden: true })
  const subline = h('p.muted')
  const actions = h('div.buttons')
  const figures = h('dl.figures')
  const overTime = h('section.card', { 'aria-label': 'The log over time', hidden: true })
  const log = h('div.plot.tall')
  const writes = h('div.plot.low')
  const legend = h('ul.legend')
  const nodes = h('section.nodes', { 'aria-label': 'Nodes' })
  const events = h('ol.events')
  const happened = h('section.card', { hidden: true }, h('h2', null, 'Events'), events)
  overTime.append(h('div.title', null, h('h2', null, 'Log position by node'), legend), log, h('h2', null, 'Writes per second'), writes)
  root.append(h('div.head', null, h('div.summary', null, headline, further, subline), actions), figures, nodes, overTime, happened)

  const history = remembered()
  let plots
  let now

  watch(state => {
    note(history, state)
    const summary = state?.summary ?? 'This node does not answer.'
    const end = summary.search(/\. [A-Z]/) + 1 || summary.length
    const words = summary.slice(0, end)
    if (headline.textContent !== words) {
      headline.textContent = words
    }
    further.textContent = summary.slice(end + 1)
    further.hidden = !further.textContent
    headline.dataset.tone = tone(state)
    root.classList.toggle('stale', !state)
    if (state) {
      subline.textContent = `Cluster ${state.cluster}, as node ${state.nodeId} sees it. ${state.rules?.summary ?? ''}`
      show(state)
    } else {
      lost()
    }
    showEvents()
    overTime.hidden = happened.hidden = !history.samples.some(sample => Object.keys(sample.applied).length)
    if (root.isConnected && !overTime.hidden) {
      plots = draw(plots, history, log, writes)
    }
  })
  addEventListener('pagehide', () => sessionStorage.setItem(HISTORY, JSON.stringify(history)))
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => { plots = discard(plots) })

  function show(state) {
    now = state
    const reports = state.nodes.flatMap(node => node.report ?? [])
    const rate = reports.reduce((sum, report) => sum + (report.writesPerSecond ?? 0), 0)
    const slowest = Math.max(...reports.map(report => report.slowestWritesMillis ?? 0))
    const entries = Math.max(0, ...reports.map(report => report.commitIndex))
    const unsaved = reports.find(report => report.unsavedSeconds != null)?.unsavedSeconds
    fill(figures, !state.nodes.length ? [] : [
      ['Writes per second', count(rate)],
      ['Write latency (p99)', slowest ? duration(slowest) : '–', '99% of writes were at least this fast'],
      ['Entries in the log', count(entries)],
      ['Leader', state.leaderId == null ? 'none' : `node ${state.leaderId}`, 'Each election starts a new term', `term ${state.term}`],
      unsaved == null ? ['Backup', 'none', 'No [backup] section in lightraft.toml']
        : ['Backup', unsaved < 60 ? 'up to date' : `${duration(unsaved * 1000)} behind`, 'The age of the oldest write that is not backed up yet']
    ].map(([name, value, title, more]) => h('div', { title }, h('dt', null, name), h('dd', null, value, more && h('small', null, more)))))
    fill(legend, state.nodes.map(node => h('li', null, swatch(node.nodeId), `node ${node.nodeId}`)))
    fill(nodes, state.nodes.map(node => card(node, state)))
    fill(actions, may('admin') && state.nodes.length ? [
      h('button', { click: verify }, 'Compare contents'), h('button', { click: add }, 'Add a node')] : [])
  }

  /** The node that gave this page is gone. Others have one as well. */
  function lost() {
    const others = history.addresses.filter(other => other.id !== history.asked && !history.gone.includes(other.id))
    subline.replaceChildren(others.length ? 'Open the console on ' : 'Retrying every second.',
      ...others.flatMap((other, i) => [i ? ', ' : '', h('a', { href: address(other.http) }, `node ${other.id}`)]))
    fill(actions, [])
  }

  function card(node, state) {
    const report = node.report
    const leads = node.nodeId === state.leaderId
    const role = !report ? 'No answer' : leads ? 'Leader' : node.role === 'LEARNER' ? 'Learner' : ROLES[report.role] ?? report.role ?? 'Voter'
    const problems = report?.problems ?? (node.fault ? [node.fault] : [])
    return h('article.card.node', { 'data-tone': !report || report.health === 'DOWN' ? 'bad' : problems.length || node.behind ? 'warn' : 'good' },
      h('div.title', null,
        h('h3', null, swatch(node.nodeId), `Node ${node.nodeId}`),
        h('span', { class: `role ${!report ? 'gone' : leads ? 'leads' : ''}` }, role)),
      h('div.troubles', null, problems.map(problem => h('p.trouble', null, sentence(problem)))),
      report ? h('dl', null,
        row('Log', node.behind ? `${plural(node.behind, 'entry', 'entries')} behind` : 'up to date', `Applied up to entry ${count(report.lastApplied)}`),
        row('Writes', report.writesPerSecond == null ? '–' : `${count(report.writesPerSecond)}/s`
          + (report.slowestWritesMillis ? `, p99 ${duration(report.slowestWritesMillis)}` : ''), 'Writes of the clients connected to this node'),
        row('Reads', reads(report.readLease), 'Whether it holds a read lease, and how many of its linearizable reads since it started asked no other node'),
        row('Database', bytes(report.databaseBytes - report.walBytes), `The Raft log uses another ${bytes(report.logBytes)}`),
        row('WAL', bytes(report.walBytes), 'The write-ahead log: recent writes, on their way into the database file'),
        row('Disk', h('span.meter', null, meter(report), `${bytes(report.diskFreeBytes)} free`)),
        report.commit && row('Commit', report.commit.slice(0, 8), `Lightraft ${report.version}, SQLite ${report.sqlite}`),
        report.certificateDaysLeft != null && row('Certificate', `${plural(report.certificateDaysLeft, 'day')} left`)) : h('p.muted', null,
        node.fault ? 'Connected, but it does not report its status.'
          : node.connected ? 'Connected, but it has not reported its status.' : lastSeen(node.nodeId)),
      h('div.foot', null,
        hasHttpPort(node) && h('a', { href: address(node.httpAddress), title: 'Open the console on this node' }, node.httpAddress),
        may('admin') && choices(node, state).length > 0
          && h('button.quiet', { click: () => manage(node), 'aria-label': `Manage node ${node.nodeId}` }, 'Manage')))
  }

  function lastSeen(id) {
    const seen = history.samples.findLast(sample => id in sample.applied)
    return `${seen ? `Last seen at ${time(seen.at)}, with entry ${count(seen.applied[id])}. ` : ''}Retrying every second.`
  }

  function choices(node, state) {
    return [
      node.nodeId !== state.leaderId && node.role === 'VOTER' && node.report && state.leaderId != null
        && ['Make it the leader', 'Transfer leadership to this node.', lead],
      node.nodeId === state.nodeId && ['Take a snapshot', 'Copy its database, so that other nodes can catch up from it.', snapshot],
      state.nodes.length > 1 && ['Remove it from the cluster', 'For a machine that is lost, or not needed any more.', remove]
    ].filter(Boolean)
  }

  /** The cluster may have changed since the button was drawn. */
  function manage({ nodeId }) {
    const node = now.nodes.find(one => one.nodeId === nodeId)
    const close = () => dialog.close()
    const dialog = h('dialog.choices', { 'aria-label': `Manage node ${nodeId}`, close: () => dialog.remove() },
      h('h2', null, `Node ${nodeId}`),
      choices(node, now).map(([name, text, act]) => h('button', { click: () => { close(); act(node, now) } }, h('b', null, name), h('span.muted', null, text))),
      h('div.buttons', null, h('button', { click: close }, 'Cancel')))
    document.body.append(dialog)
    dialog.showModal()
  }

  function lead(node, state) {
    confirm({
      title: `Make node ${node.nodeId} the leader`,
      text: `Node ${state.leaderId} transfers leadership to it. Writes pause briefly; none is lost.`,
      button: 'Transfer leadership',
      act: async () => { await ask('admin/leader', { method: 'POST', body: { nodeId: node.nodeId } }) }
    })
  }

  function snapshot(node) {
    confirm({
      title: `Take a snapshot on node ${node.nodeId}`,
      text: 'The node writes a copy of its database, from which other nodes can catch up. It keeps serving requests, and needs free disk space for the copy.',
      button: 'Take snapshot',
      act: async () => `Done, up to entry ${count((await ask('admin/snapshot?timeout=10m', { method: 'POST' })).index)}.`
    })
  }

  function remove(node, state) {
    const voters = state.nodes.filter(one => one.role === 'VOTER' && one.nodeId !== node.nodeId).length
    const spare = Math.ceil(voters / 2) - 1
    confirm({
      title: `Remove node ${node.nodeId} from the cluster`,
      text: `The node stops replicating and serving requests; its files are kept. Of the remaining nodes, ${
        spare ? `${spare} can fail without losing quorum` : 'none can fail without losing quorum'}.`,
      button: 'Remove',
      danger: true,
      act: async () => { await ask(`admin/members/${node.nodeId}`, { method: 'DELETE' }) }
    })
  }

  function add() {
    const field = (id, name, placeholder, properties) => [
      h('label', { for: id }, name), h('input', { id, placeholder, autocapitalize: 'none', ...properties })]
    const content = h('div', null,
      field('nodeId', 'Its index in lightraft.toml', '3', { required: true, inputmode: 'numeric', pattern: '[0-9]{1,4}' }),
      h('details', null, h('summary', null, 'Addresses, if the leader’s lightraft.toml doesn’t list the node'),
        field('rpcAddress', 'Address for other nodes', 'db3.example:56453'),
        field('clientAddress', 'Address for nc', 'db3.example:6453'),
        field('httpAddress', 'Address for HTTP', 'db3.example:4001')))
    confirm({
      title: 'Add a node',
      text: 'Start the node first, without data. It copies the database in the background, and becomes a voter once it has caught up.',
      content,
      button: 'Add',
      act: async () => {
        const body = {}
        content.querySelectorAll('input').forEach(({ id, value }) => {
          if (value.trim()) {
            body[id] = id === 'nodeId' ? Number(value) : value.trim()
          }
        })
        await ask('admin/members?timeout=30s', { method: 'POST', body }).catch(e => {
          content.querySelector('details').open ||= e.status < 500 // an address may be missing
          throw e
        })
      }
    })
  }

  function verify() {
    const progress = h('p.muted', { role: 'status' })
    confirm({
      title: 'Compare contents',
      text: `Every node hashes its database at the same log index, and the hashes are compared. Writes are not blocked.${
        now.unanswered.length ? ` Left out, as it does not answer: ${names(now.unanswered)}.` : ''}`,
      content: progress,
      button: 'Compare',
      act: async () => {
        if (now.state === 'DOWN') {
          throw new Error('a comparison needs a majority of the nodes. Start those that are down first')
        }
        const missing = now.unanswered
        const report = () => {
          const gone = now.unanswered.filter(id => !missing.includes(id))
          progress.textContent = `Comparing…${gone.length ? ` Waiting up to ten minutes for ${names(gone)}, which no longer answers.` : ''}`
        }
        const reporting = setInterval(report, 1000)
        report()
        try {
          return verdict(await ask('admin/verify?timeout=10m', { method: 'POST', body: { missing } }))
        } finally {
          clearInterval(reporting)
          progress.textContent = ''
        }
      }
    })
  }

  function showEvents() {
    if (events.childElementCount !== history.events.length || events.dataset.newest !== String(history.events.at(-1)?.at)) {
      events.dataset.newest = history.events.at(-1)?.at
      events.replaceChildren(...[...history.events].reverse().map(event => h('li', null,
        h('time', null, time(event.at)), event.id == null ? '' : swatch(event.id), event.text)))
    }
  }
}

const names = ids => ids.map(id => `node ${id}`).join(', ')

function verdict({ equal, index, nodes, unanswered }) {
  const differing = nodes.filter(node => node.equal === false).map(node => node.nodeId)
  if (equal) {
    return `All ${nodes.length} nodes have the same data, as of entry ${count(index)}.`
  } else if (differing.length) {
    return `Mismatch: ${names(differing)} differs from the majority.`
  }
  return equal === false ? 'The nodes differ, and no majority agrees.' : `No difference was found, but ${names(unanswered)} did not answer.`
}

const address = host => `${location.protocol}//${host}/console/`

const row = (name, value, title) => h('div', { title }, h('dt', null, name), h('dd', null, value))

function meter({ diskBytes, diskFreeBytes }) {
  const used = diskBytes ? 1 - diskFreeBytes / diskBytes : 0
  const bar = h('i')
  bar.style.width = `${Math.round(100 * used)}%`
  return h('span.bar', { 'data-tone': used > 0.95 ? 'bad' : used > 0.85 ? 'warn' : 'good' }, bar)
}

// --- What was seen

function remembered() {
  const empty = { samples: [], marks: [], events: [], addresses: [], asked: null, leader: null, gone: [] }
  const known = JSON.parse(sessionStorage.getItem(HISTORY) ?? 'null')
  return known?.samples.at(-1)?.at > Date.now() - KEPT_SECONDS * 1000 ? known : empty
}

/** Describes a node's read lease. The share is rounded down, so that 100% means all. */
function reads({ held, reads: all, remoteReads }) {
  const lease = held ? 'lease' : 'no lease'
  return all ? `${lease}, ${Math.floor(100 * (all - remoteReads) / all)}% local` : lease
}

/** Keeps a state, and what has happened since the one before. */
function note(history, state) {
  const at = Date.now()
  const tell = (text, id) => history.events.push({ at, text, id })
  const sample = { at, applied: {}, writes: null }
  if (state) {
    if (history.asked === state.nodeId && history.lost) {
      tell(`node ${state.nodeId} answers again`, state.nodeId)
    }
    history.lost = false
    history.asked = state.nodeId
    history.addresses = state.nodes.filter(hasHttpPort).map(node => ({ id: node.nodeId, http: node.httpAddress }))
    const reports = state.nodes.flatMap(node => node.report ?? [])
    reports.forEach(report => { sample.applied[report.nodeId] = report.lastApplied })
    const known = reports.filter(report => report.writesPerSecond != null)
    sample.writes = known.length ? known.reduce((sum, report) => sum + report.writesPerSecond, 0) : null
    state.unanswered.filter(id => !history.gone.includes(id)).forEach(id => tell(`node ${id} does not answer`, id))
    history.gone.filter(id => !state.unanswered.includes(id)).forEach(id => tell(
      state.nodes.some(node => node.nodeId === id) ? `node ${id} answers again` : `node ${id} was removed`, id))
    history.gone = state.unanswered
    if (state.leaderId != null && (state.leaderId !== history.leader || state.term !== history.term)) {
      const first = history.leader == null
      tell(`${first ? 'console opened; ' : ''}node ${state.leaderId} is the leader, term ${state.term}`, state.leaderId)
      if (!first) {
        history.marks.push({ at, id: state.leaderId, term: state.term })
      }
      history.leader = state.leaderId
      history.term = state.term
    }
  } else if (!history.lost) {
    history.lost = true
    tell(`${history.asked == null ? 'this node' : `node ${history.asked}`} does not answer`, history.asked)
  }
  const before = history.samples.at(-1)
  if (before && at - before.at > LONGEST_GAP_MILLIS) {
    history.samples.push({ at: before.at + 1, applied: {}, writes: null }) // nobody looked: no line
  }
  history.samples.push(sample)
  history.samples = history.samples.filter(one => one.at > at - KEPT_SECONDS * 1000)
  history.marks = history.marks.filter(one => one.at > at - KEPT_SECONDS * 1000)
  history.events.splice(0, history.events.length - KEPT_EVENTS)
}

// --- The plots

function discard(plots) {
  plots?.all.forEach(plot => plot.destroy())
  return undefined
}

/** Both have the same time axis. They are made anew when a node or a colour has changed, else only moved on. */
function draw(plots, history, logPlace, writesPlace) {
  const ids = [...new Set(history.samples.flatMap(sample => Object.keys(sample.applied)))].map(Number).sort((a, b) => a - b)
  const key = `${ids} ${logPlace.clientWidth}`
  const times = history.samples.map(sample => sample.at / 1000)
  const lines = [times, ...ids.map(id => history.samples.map(sample => sample.applied[id] ?? null))]
  const rates = [times, history.samples.map(sample => sample.writes)]
  if (plots?.key !== key) {
    discard(plots)
    const width = logPlace.clientWidth
    plots = {
      key,
      all: [
        new uPlot(options(history, width, 240, ids.map((id, i) => ({
          label: `node ${id}`, scale: i ? `y${i}` : 'y', stroke: paint(`--node-${id % 8}`), width: LINE, points: { show: false }
        })), marks(history), besides(ids.length)), lines, logPlace),
        new uPlot(options(history, width, 110, [{
          label: 'writes per second', stroke: paint('--accent'), fill: `${paint('--accent')}22`, width: 2, points: { show: false }
        }], [], {}, true), rates, writesPlace)
      ]
    }
  } else {
    plots.all[0].setData(lines)
    plots.all[1].setData(rates)
  }
  return plots
}

const LINE = 3

/** Lines that agree run side by side, so that each can be seen. */
function besides(lines) {
  return Object.fromEntries(Array.from({ length: lines - 1 }, (_, i) => [`y${i + 1}`, {
    from: 'y',
    range: (plot, low, high) => {
      const shift = ((i + 1) * LINE * (high - low)) / (plot.bbox.height / devicePixelRatio)
      return [low + shift, high + shift]
    }
  }]))
}

function options(history, width, height, series, plugins, scales, fromZero) {
  const axis = { stroke: paint('--muted'), grid: { stroke: paint('--line'), width: 1 }, ticks: { show: false }, font: '12px system-ui, sans-serif' }
  return {
    width,
    height,
    plugins,
    legend: { show: false },
    pxAlign: 0,
    cursor: { drag: { x: false, y: false }, points: { show: false }, sync: { key: 'time' } },
    scales: {
      ...scales,
      x: {
        range: () => {
          const end = history.samples.at(-1).at / 1000
          return [Math.min(end - SHORTEST_SECONDS, history.samples[0].at / 1000), end]
        }
      },
      y: {
        range: (plot, low, high) => {
          const room = Math.max(5, ((high ?? 0) - (low ?? 0)) * 0.1)
          return [fromZero ? 0 : Math.max(0, (low ?? 0) - room), (high ?? 0) + room]
        }
      }
    },
    axes: [
      { ...axis, size: 28, space: 90, values: (plot, splits) => splits.map(at => time(at * 1000)) },
      { ...axis, size: 64, space: fromZero ? 24 : 36, values: (plot, splits) => splits.map(value => (Number.isInteger(value) ? count(value) : '')) }
    ],
    series: [{}, ...series]
  }
}

/** Says where another node began to lead. */
function marks(history) {
  return [{
    hooks: {
      draw: plot => {
        const { ctx } = plot
        const ratio = devicePixelRatio
        ctx.save()
        ctx.font = `500 ${12 * ratio}px system-ui, sans-serif`
        for (const { at, id, term } of history.marks) {
          const x = plot.valToPos(at / 1000, 'x', true)
          const label = `node ${id} is the leader, term ${term}`
          const right = x + ctx.measureText(label).width + 12 * ratio > plot.bbox.left + plot.bbox.width
          ctx.strokeStyle = paint(`--node-${id % 8}`)
          ctx.fillStyle = paint('--text')
          ctx.lineWidth = 1.5 * ratio
          ctx.setLineDash([4 * ratio, 4 * ratio])
          ctx.beginPath()
          ctx.moveTo(x, plot.bbox.top)
          ctx.lineTo(x, plot.bbox.top + plot.bbox.height)
          ctx.stroke()
          ctx.textAlign = right ? 'right' : 'left'
          ctx.fillText(label, x + (right ? -6 : 6) * ratio, plot.bbox.top + 14 * ratio)
        }
        ctx.restore()
      }
    }
  }]
}

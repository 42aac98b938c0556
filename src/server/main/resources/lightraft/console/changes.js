// The live view of a table: its changes as they are committed, newest first.
import { Refusal, ask, asOwn, bytes, confirm, h, lines, may, read, send, sentence, time } from './console.js'

const KEPT = 100
const LONGEST = 200
const RETRY_MILLIS = 1000
const REFRESH_MILLIS = 500
const OPS = { c: 'insert', u: 'update', d: 'delete', schema: 'schema', reset: 'reset' }
const NOTES = { schema: 'The columns changed.', reset: 'Rows may have changed that are not listed here.' }

/** Ends the view that is running. There is only one, as browsers allow few connections to a host. */
let running = new AbortController()
addEventListener('hashchange', () => running.abort())

/**
 * Returns a card with the changes of a table, or with a button that watches it.
 *
 * @param changed called soon after rows or columns have changed
 */
export function liveChanges(table, changed) {
  const card = h('div.card.changes', { 'aria-label': 'Live changes' })
  const title = (...more) => h('div.title', null, h('h2', null, 'Live changes'), more)

  async function show() {
    running.abort()
    const { signal } = running = new AbortController()
    const [watched] = await read('PRAGMA watch')
    if (signal.aborted) {
      return
    } else if (watched.some(one => one.name.toLowerCase() === table.toLowerCase())) {
      const state = h('span.live', { role: 'status' })
      const list = h('div.scroll', { tabindex: 0 }, h('p.muted', null, 'Changes appear here as they are committed.'))
      card.replaceChildren(title(state, may('write') && h('button.quiet', { click: unwatch }, 'Stop watching')), list)
      follow(table, signal, painter(list, changed), (tone, text) => {
        state.dataset.tone = tone
        state.replaceChildren(h('i.dot'), text)
      })
    } else {
      card.replaceChildren(title(may('write') && h('button', { click: watch }, 'Watch this table')),
        h('p.muted', null, `This table is not watched, so its changes are not recorded.${may('write') ? '' : ' Watching it requires the role write.'}`))
    }
  }

  const run = pragma => async () => {
    const { results: [result] } = await ask('db/execute', { method: 'POST', body: [asOwn(`PRAGMA ${pragma}='${table.replaceAll("'", "''")}'`)] })
    if (result.error) {
      throw new Error(result.error)
    }
    await show()
  }
  const watch = () => confirm({
    title: `Watch ${table}`, button: 'Watch', act: run('watch'),
    text: 'The cluster then records every change of this table, with old and new values. Writes to it take a little longer.'
  })
  const unwatch = () => confirm({
    title: `Stop watching ${table}`, button: 'Stop', danger: true, act: run('unwatch'),
    text: 'The cluster stops recording its changes for all clients. Applications that read them get an error.'
  })

  show().catch(e => card.replaceChildren(title(), h('p.problem', null, sentence(e.message))))
  return card
}

/** Reads the feed until the signal aborts, and resumes where a connection ended. A hidden tab holds no connection. */
async function follow(table, signal, paint, report) {
  let after = 'now'
  while (!signal.aborted) {
    const connection = new AbortController()
    const hangUp = () => connection.abort()
    signal.addEventListener('abort', hangUp, { signal: connection.signal })
    document.addEventListener('visibilitychange', hangUp, { signal: connection.signal })
    try {
      if (!document.hidden) {
        const response = await send(`db/changes?tables=${encodeURIComponent(table)}&after=${after}`, { signal: connection.signal })
        report('good', 'Live')
        for await (const line of lines(response.body)) {
          const change = JSON.parse(line, exactNumbers)
          if (change.op === 'error') {
            throw new Refusal(Number(change.status.digits), change.error)
          } else if (change.table) {
            paint(change)
          }
          after = change.position
        }
      }
    } catch (e) {
      if (e.status === 410) {
        after = 'now'
        paint({ op: 'reset', time: Date.now() })
      } else if (e.status === 400 || e.status === 403) {
        return report('bad', sentence(e.message))
      }
    } finally {
      hangUp()
    }
    report('warn', 'Reconnecting…')
    await new Promise(resolve => setTimeout(resolve, RETRY_MILLIS))
  }
}

/** JavaScript would round integers of 64 bits, and show 1.0 as 1. */
const exactNumbers = (key, value, context) => (typeof value === 'number' ? new Digits(context?.source ?? String(value)) : value)

class Digits {
  constructor(digits) {
    this.digits = digits
  }
}

/** Returns a function that adds a change to the list. However many arrive, the list is drawn once per frame. */
function painter(list, changed) {
  const changes = []
  let frame, refresh
  let refreshed = Promise.resolve()
  return change => {
    changes.unshift(change)
    changes.length = Math.min(changes.length, KEPT)
    frame ??= requestAnimationFrame(() => {
      frame = null
      list.replaceChildren(tableOf(changes))
    })
    refresh ??= setTimeout(() => {
      refreshed = refreshed.then(() => {
        refresh = null // a change from now on may be missed by this read
        return changed()
      })
    }, REFRESH_MILLIS)
  }
}

function tableOf(changes) {
  const columns = [...new Set(changes.flatMap(change => (NOTES[change.op] ? [] : Object.keys(change.after ?? change.before))))]
  return h('table', null,
    h('thead', null, h('tr', null, ['Time', 'Change', ...columns].map(name => h('th', { dir: 'auto' }, name)))),
    h('tbody', null, changes.map(change => h('tr', null,
      h('td.muted', null, time(change.time)),
      h('td', null, h(`span.mark.${OPS[change.op]}`, null, OPS[change.op])),
      NOTES[change.op] ? h('td.muted', { colspan: columns.length || 1 }, NOTES[change.op]) : columns.map(name => cell(change, name))))))
}

function cell({ before, after }, name) {
  const [old, fresh] = [before?.[name], after?.[name]]
  const same = JSON.stringify(old) === JSON.stringify(fresh)
  return h('td', { dir: 'auto' }, same ? shown(fresh)
    : [old !== undefined && h('del', null, shown(old)), old !== undefined && fresh !== undefined && ' → ', fresh !== undefined && h('ins', null, shown(fresh))])
}

function shown(value) {
  if (value === undefined || value === null) {
    return value === null && h('span.muted', null, 'NULL')
  } else if (typeof value === 'string') {
    return value.length > LONGEST ? `${value.slice(0, LONGEST)}…` : value
  }
  return value.digits ?? h('span.muted', null, value.sha256 ? `long value, ${bytes(Number(value.length.digits))}`
    : `${value.text ? 'text that is not UTF-8' : 'blob'}, ${bytes(atob(value.base64).length)}`)
}

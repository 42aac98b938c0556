// The frame of all pages: who is looking, which page, and how the cluster is, asked once a second.

/**
 * Makes an element: h('td.number', {title: 'a'}, 'text', child). Text stays text, whatever is in it.
 */
export function h(tag, properties, ...children) {
  const [name, ...classes] = tag.split('.')
  const element = document.createElement(name)
  element.classList.add(...classes)
  for (const [key, value] of Object.entries(properties ?? {})) {
    if (typeof value === 'function') {
      element.addEventListener(key, value)
    } else if (value === true) {
      element.setAttribute(key, '')
    } else if (value != null && value !== false) {
      element.setAttribute(key, value)
    }
  }
  element.append(...children.flat(Infinity).filter(child => child != null && child !== false))
  return element
}

const SVG = 'http://www.w3.org/2000/svg'

export function svg(name, attributes, ...children) {
  const element = document.createElementNS(SVG, name)
  Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, value))
  element.append(...children)
  return element
}

const whole = new Intl.NumberFormat('en', { maximumFractionDigits: 0 })
const short = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 })

export const count = number => whole.format(number)
export const plural = (number, one, many = one + 's') => `${count(number)} ${number === 1 ? one : many}`

export function bytes(number) {
  const units = [number === 1 ? 'byte' : 'bytes', 'KB', 'MB', 'GB', 'TB']
  const unit = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(number, 1)) / 10))
  return `${short.format(number / 2 ** (10 * unit))} ${units[unit]}`
}

export function duration(millis) {
  return millis < 1000 ? `${short.format(millis)} ms`
    : millis < 120_000 ? `${short.format(millis / 1000)} s`
      : `${count(millis / 60_000)} min`
}

export const time = at => new Date(at).toLocaleTimeString('en-GB')

/** Only what has changed is touched: somebody may be reading, selecting or pressing the rest. */
export function fill(parent, children) {
  children.forEach((child, i) => (parent.children[i] ? renew(parent.children[i], child) : parent.append(child)))
  while (parent.children.length > children.length) {
    parent.lastElementChild.remove()
  }
}

const buttons = element => [...element.querySelectorAll?.('button') ?? []].map(button => button.outerHTML).join()

/** A button stays as long as it says the same, and with it what it does. */
function renew(old, fresh) {
  if (old.isEqualNode(fresh)) {
    return
  } else if (old.nodeName !== fresh.nodeName || old.childNodes.length !== fresh.childNodes.length || buttons(old) !== buttons(fresh)) {
    const focused = old.contains(document.activeElement) && document.activeElement.textContent
    old.replaceWith(fresh)
    if (focused) {
      [...fresh.querySelectorAll('a, button')].find(one => one.textContent === focused)?.focus()
    }
  } else if (old.nodeType === Node.TEXT_NODE) {
    old.data = fresh.data
  } else {
    const changed = [...fresh.childNodes];
    [...old.childNodes].forEach((child, i) => renew(child, changed[i]))
    new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()]).forEach(name => {
      if (name === 'style') { // the policy refuses it as text
        old.style.cssText = fresh.style.cssText
      } else if (fresh.hasAttribute(name)) {
        old.setAttribute(name, fresh.getAttribute(name))
      } else {
        old.removeAttribute(name)
      }
    })
  }
}

// --- Asking this node

/** What it answered, when that was no success. */
export class Refusal extends Error {
  constructor(status, message) {
    super(message)
    this.status = status
  }
}

/** Nobody knows what became of a request without an answer. Browsers have other words for it, each its own. */
export class NoAnswer extends Error {
  constructor() {
    super('this node does not answer')
  }
}

/** Takes the failure of a request. */
export function lost(e) {
  throw e instanceof TypeError ? new NoAnswer() : e
}

const SESSION = 'lightraft.session'
let session = JSON.parse(sessionStorage.getItem(SESSION) ?? 'null')

const ROLES = ['metrics', 'read', 'write', 'admin']
export const may = role => ROLES.indexOf(session?.role ?? 'admin') >= ROLES.indexOf(role)

/** Paths are relative, as a proxy may have put the node below one of its own. */
export async function send(path, { method = 'GET', body, signal, within, authorization, keepalive, accept = '*/*' } = {}) {
  const headers = { 'X-Requested-With': 'XMLHttpRequest', Accept: accept }
  const known = authorization ?? (session?.token && `Bearer ${session.token}`)
  if (known) {
    headers.Authorization = known
  }
  const text = body === undefined || body instanceof Blob ? body : JSON.stringify(body)
  const limit = within ? AbortSignal.timeout(within) : signal
  const response = await fetch(`../${path}`, { method, headers, body: text, signal: limit, cache: 'no-store', keepalive }).catch(lost)
  if (response.status === 401 && !authorization) {
    await logIn()
    return send(path, { method, body, signal, within, accept })
  } else if (!response.ok) {
    throw new Refusal(response.status, words(await response.text(), response.status))
  }
  return response
}

function words(text, status) {
  try {
    const json = JSON.parse(text)
    return json.detail ?? json.message ?? json.error ?? text
  } catch {
    return text.trim() || `the node answered ${status}`
  }
}

export const ask = async (path, options) => (await send(path, options)).json()

/** The lines of a response that are not empty, as they arrive. */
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

/** Marks a statement as the console's own, in the way of the JDBC driver, so that nodes don't count it among the users'. */
export const asOwn = sql => sql.replace(/^\w+/, '$& /*driver*/')

/** Several reads in one snapshot. Without a majority, what this node has: it is then that somebody wants to look. */
export async function read(...statements) {
  const body = statements.map(statement => [].concat(statement)).map(([sql, ...values]) => [asOwn(sql), ...values])
  let answer
  try {
    answer = await ask('db/query?timeout=3s', { method: 'POST', body })
  } catch (e) {
    if (!(e instanceof Refusal) || e.status !== 503) {
      throw e
    }
    answer = await ask('db/query?level=none', { method: 'POST', body })
  }
  return answer.results.map(result => {
    if (result.error) {
      throw new Refusal(400, result.error)
    }
    return (result.values ?? []).map(row => Object.fromEntries(row.map((value, i) => [result.columns[i], value])))
  })
}

// --- Logging in

let login

/** One form for all that wait for it. */
function logIn() {
  login ??= new Promise(resolve => {
    const name = h('input', { id: 'name', autocomplete: 'username', autocapitalize: 'none', required: true })
    const password = h('input', { id: 'password', type: 'password', autocomplete: 'current-password', required: true })
    const problem = h('p.problem', { role: 'alert' })
    const button = h('button.primary', null, 'Log in')
    const form = h('form', {
      submit: async event => {
        event.preventDefault()
        button.disabled = true
        problem.textContent = ''
        try {
          const both = new TextEncoder().encode(`${name.value}:${password.value}`)
          const authorization = `Basic ${btoa(String.fromCharCode(...both))}`
          session = await ask('admin/login', { method: 'POST', authorization })
          sessionStorage.setItem(SESSION, JSON.stringify(session))
          dialog.close()
          dialog.remove()
          login = undefined
          route() // not every role may see the page that was asked for
          resolve()
        } catch (e) {
          problem.textContent = sentence(e.status === 401 ? 'wrong name or password' : e.message)
          password.select()
        } finally {
          button.disabled = false
        }
      }
    },
    h('img', { src: 'icon.svg', alt: '', width: 40, height: 40 }),
    h('h1', null, 'Log in'),
    h('label', { for: 'name' }, 'Name'), name,
    h('label', { for: 'password' }, 'Password'), password,
    problem, button)
    // Browsers let a second Escape close any dialog.
    const dialog = h('dialog.login', { 'aria-label': 'Log in', close: () => dialog.isConnected && dialog.showModal() }, form)
    sessionStorage.removeItem(SESSION)
    session = null
    document.body.append(dialog)
    dialog.showModal()
  })
  return login
}

async function logOut() {
  const forget = () => {
    sessionStorage.clear()
    location.reload()
  }
  try {
    await (await import('./session.js')).leave() // that needs the token
    await send('admin/login?timeout=5s', { method: 'DELETE', authorization: `Bearer ${session.token}`, within: TIMEOUT_MILLIS.later })
  } catch (e) {
    if (e.status !== 401) { // with that, the token has already ended
      return confirm({
        title: 'Log out', button: 'Log out anyway', danger: true, act: forget,
        text: `The login could not be revoked. ${sentence(e.message)} This browser can forget it, but a copy stays valid for up to eight hours.`
      })
    }
  }
  forget()
}

/** Names of fields stay as they are written. */
export const sentence = text => text.replace(/^[a-z](?![a-z]*[A-Z])/, first => first.toUpperCase()).replace(/[^.!?…]$/, '$&.')

// --- Asking somebody back

/**
 * Says what is going to happen, and does it on a click.
 *
 * @param act gives the words for what was done
 * @param stop asks a running `act` to end, which then tells the outcome. Without it, the dialog can only be closed meanwhile
 */
export function confirm({ title, text, button, danger, content, act, stop }) {
  const problem = h('p.problem', { role: 'alert' })
  const go = h('button', { class: danger ? 'danger' : 'primary' }, button)
  const leave = event => {
    event.preventDefault()
    if (stop && form.classList.contains('busy')) {
      cancel.disabled = true
      stop()
    } else {
      dialog.close()
    }
  }
  const cancel = h('button', { type: 'button', click: leave }, 'Cancel')
  const buttons = h('div.buttons', null, cancel, go)
  const form = h('form', {
    submit: async event => {
      event.preventDefault()
      go.disabled = true
      problem.textContent = ''
      form.classList.add('busy')
      cancel.textContent = stop ? 'Cancel' : 'Close'
      try {
        const done = await act()
        if (done) {
          form.replaceChildren(h('h2', null, title), h('p', { role: 'status' }, done),
            h('div.buttons', null, h('button.primary', { type: 'button', autofocus: true, click: () => dialog.close() }, 'Close')))
          form.querySelector('button').focus()
        } else {
          dialog.close()
        }
      } catch (e) {
        problem.textContent = sentence(e.message)
        go.disabled = cancel.disabled = false
        cancel.textContent = 'Cancel'
        buttons.scrollIntoView({ block: 'nearest' })
        problem.scrollIntoView({ block: 'nearest' })
      }
      form.classList.remove('busy')
    }
  }, h('h2', null, title), h('p', null, text), content, problem, buttons)
  const dialog = h('dialog', { 'aria-label': title, cancel: event => event.target === dialog && leave(event), close: () => dialog.remove() }, form)
  document.body.append(dialog)
  dialog.showModal()
}

// --- How the cluster is

const PAUSE_MILLIS = 1000
/** A node that has just started takes longer for its first answer. */
const TIMEOUT_MILLIS = { first: 60_000, later: 10_000 }
const watchers = new Set()
let last

/** Calls with the state of the cluster each time there is a new one; with null when this node gives no answer any more. */
export function watch(watcher) {
  watchers.add(watcher)
  if (last !== undefined) {
    watcher(last)
  }
}

/** Whoever waits for a majority then waits in vain. */
export const isDown = () => last?.state === 'DOWN'

async function look() {
  if (!document.hidden) {
    try {
      last = await ask('admin/cluster', { within: TIMEOUT_MILLIS[last === undefined ? 'first' : 'later'] })
    } catch (e) {
      if (!(e instanceof Refusal)) { // with a refusal, it is starting
        last = null
      }
    }
    frame()
    if (last !== undefined) {
      watchers.forEach(watcher => watcher(last))
    }
  }
  setTimeout(look, PAUSE_MILLIS)
}

// --- The frame

const PAGES = [
  { name: 'cluster', title: 'Cluster', role: 'metrics' },
  { name: 'sql', title: 'SQL', role: 'read' },
  { name: 'tables', title: 'Tables', role: 'read' },
  { name: 'transactions', title: 'Transactions', role: 'read' },
  { name: 'statements', title: 'Statements', role: 'read' },
  { name: 'slow', title: 'Slow statements', short: 'Slow', role: 'read' }
]
const shown = {}

const STATES = { GOOD: 'good', IMPAIRED: 'warn', DOWN: 'bad' }
export const tone = state => (state ? STATES[state.state] : 'bad')

/** Only what has changed is touched, or a screen reader would begin anew each second. */
function frame() {
  const current = page().name
  const nav = document.querySelector('nav')
  const key = [session?.name, session?.role, current].join()
  if (nav.dataset.key !== key) {
    nav.dataset.key = key
    nav.replaceChildren(...PAGES.filter(one => may(one.role)).map(one => h(
      'a', { href: `#${one.name}`, 'aria-current': one.name === current && 'page' },
      h('span.long', null, one.title), h('span.short', null, one.short ?? one.title))))
    document.querySelector('.who').replaceChildren(
      h('a.state', { href: '#cluster' }, h('i.dot'), h('span')),
      session?.name ? h('button.quiet', { click: logOut, title: `${session.name} (role: ${session.role})` }, `Log out ${session.name}`) : '')
  }
  const state = document.querySelector('.who .state')
  if (last !== undefined) {
    state.dataset.tone = tone(last)
    state.title = last ? last.summary : 'This node does not answer.'
    state.lastChild.textContent = last?.cluster ?? state.lastChild.textContent
  }
}

function page() {
  const name = location.hash.slice(1).split('/')[0]
  return PAGES.find(one => one.name === name && may(one.role)) ?? PAGES[0]
}

/** What follows the page's name in the address; as it stands there when somebody has mistyped it. */
function argumentOfPage() {
  const text = location.hash.slice(1).split('/').slice(1).join('/')
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** A page is made once, and stays as it was left. */
async function route() {
  const { name, title } = page()
  const argument = argumentOfPage()
  shown[name] ??= {
    root: h('div', { class: `page ${name}` }),
    module: import(`./${name}.js`).then(module => module.default(shown[name].root))
  }
  document.title = `${title} · Lightraft`
  document.querySelector('main').replaceChildren(shown[name].root)
  frame()
  const made = await shown[name].module
  if (page().name === name) {
    made?.open?.(argument)
  }
}

addEventListener('hashchange', route)
// Following the link would change the fragment, which names the page.
document.querySelector('.skip').addEventListener('click', event => {
  event.preventDefault()
  document.querySelector('main').focus()
})
route()
look()

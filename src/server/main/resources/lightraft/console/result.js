// What a statement answers: as a table, as a plot, and as text for elsewhere.
import { count, duration, h, plural } from './console.js'
import { grid, isNumber, numeral } from './grid.js'
import { isPlan, tree } from './plan.js'
import { draw, isPlottable } from './plot.js'
import { ROWS } from './session.js'
import { verbOf } from './text.js'

const VACUUM_DOES_NOTHING = 'VACUUM did nothing: later rows reuse the free space. To shrink the files, call POST /admin/vacuum on each node.'

/**
 * What a statement has answered.
 *
 * @param millis that it took; null for one with others behind it
 * @param label what to call it among others
 * @param tools further buttons for a table
 * @param more gives the rows behind so many; nothing when there was an error. False where they can't be had
 */
export function result(answer, statement, { millis, more, label, tools }) {
  const name = label && h('code.muted', null, label)
  const took = (answer.isUndone ? ', rolled back' : '') + (millis == null ? '' : `, ${duration(millis)}`)
  if (!answer.columns.length) {
    const verb = verbOf(statement)
    if (verb === 'VACUUM') {
      return h('div.card.done', null, name, h('span', null, VACUUM_DOES_NOTHING))
    }
    const what = ['INSERT', 'UPDATE', 'DELETE', 'REPLACE'].includes(verb) ? `${plural(answer.changed, 'row')} changed` : 'Done'
    return h('div.card.done', null, name, h('span', null, what + took))
  }
  return isPlan(statement) ? h('div.card', null, name, tree(planned(answer))) : table(answer, took, more, name, tools)
}

const planned = ({ rows }) => rows.map(([id, parent, , detail]) => ({ id: id.value, parent: Number(parent.value), detail: detail.value }))

function table(answer, took, next, name, tools) {
  const { table: rows, append } = grid(answer.columns, answer.rows)
  const summary = h('span', { role: 'status' })
  const content = h('div.scroll', { tabindex: 0 }, rows)
  const more = h('button', { hidden: !answer.more || !next, click: goOn }, `${count(ROWS)} more`)
  const tell = () => { summary.textContent = `${plural(answer.rows.length, 'row')}${answer.more ? ', and more' : ''}${took}` }
  tell()

  async function goOn() {
    more.disabled = true
    const behind = await next(answer.rows.length)
    if (behind) {
      answer.rows.push(...behind.rows)
      answer.more = behind.more
      append(behind.rows)
      more.hidden = !answer.more
      tell()
      plotted.hidden = !isPlottable(answer)
      show(!plotted.hidden && !rows.isConnected)
    }
    more.disabled = false
  }

  const copies = [['CSV', csv], ['JSON', json], ['Markdown', markdown]].map(([name, write]) => h('button.quiet', {
    title: `Copy these rows as ${name}`,
    click: async event => {
      const button = event.target
      button.textContent = await copy(write(answer)) ? 'Copied' : 'Not allowed'
      setTimeout(() => { button.textContent = name }, 1200)
    }
  }, name))
  const plotted = h('button.quiet', { hidden: !isPlottable(answer), click: () => show(rows.isConnected) }, 'Plot')

  function show(asPlot) {
    plotted.textContent = asPlot ? 'Table' : 'Plot'
    if (asPlot) {
      content.replaceChildren(h('div.plot'))
      draw(answer, content.firstChild)
    } else if (!rows.isConnected) {
      content.replaceChildren(rows)
    }
  }

  return h('div.card.answer', null, name,
    h('div.title', null, summary, h('div.tools', null, tools, plotted, h('span.muted', null, 'Copy as'), copies)), content, more)
}

// --- Copies

const plain = one => (one.type === 'null' ? null : one.type === 'blob' ? one.base64 : isNumber(one) ? numeral(one) : one.value)

function csv({ columns, rows }) {
  const quoted = value => (/^$|[",;\\\t\r\n]/.test(value) || value !== value.trim() ? `"${value.replaceAll('"', '""')}"` : value)
  const cell = one => (one.type === 'null' ? '' : isNumber(one) ? plain(one) : quoted(plain(one)))
  return [columns.map(column => quoted(column.name)), ...rows.map(row => row.map(cell))].map(row => `${row.join(',')}\r\n`).join('')
}

/** Whole numbers that JavaScript can't hold stay as they are, and so does a second column of the same name. */
function json({ columns, rows }) {
  const names = columns.map(({ name }, i) => {
    const before = columns.slice(0, i).filter(column => column.name === name).length
    return JSON.stringify(before ? `${name}:${before}` : name)
  })
  const cell = one => (isNumber(one) ? plain(one).replace('Infinity', '9e999') : JSON.stringify(plain(one)))
  const lines = rows.map(row => `  {${row.map((one, i) => `${names[i]}: ${cell(one)}`).join(', ')}}`)
  return `[\n${lines.join(',\n')}\n]\n`
}

function markdown({ columns, rows }) {
  const cell = text => String(text).replace(/[\\|<>&*_`[\]]/g, '\\$&').replace(/\r?\n/g, ' ')
  const line = all => `| ${all.join(' | ')} |\n`
  return line(columns.map(column => cell(column.name))) + line(columns.map(() => '---'))
    + rows.map(row => line(row.map(one => cell(plain(one) ?? 'NULL')))).join('')
}

/** Browsers have no clipboard for pages that came without encryption from another machine. */
async function copy(text) {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    const field = h('textarea')
    field.value = text
    document.body.append(field)
    field.select()
    const copied = document.execCommand('copy')
    field.remove()
    return copied
  }
}

// Saves all rows of a query as CSV for a spreadsheet. The node runs the query again, and writes the file.
import { h, lost, send } from './console.js'

/** Integers beyond 2^53 keep their digits where the browser can write raw JSON. */
const parameter = ({ type, value }) => (type === 'null' ? null
  : type !== 'integer' ? value : JSON.rawJSON?.(String(BigInt(value))) ?? Number(value))

/** Where numbers have a decimal comma, spreadsheets expect semicolons between the columns. */
const SEPARATOR = (1.5).toLocaleString().includes(',') ? ';' : ','

export function downloadButton({ text, args, level }) {
  const problem = h('span.muted', { role: 'alert' })
  const button = h('button.quiet', { title: 'Run the query again, and save all its rows for a spreadsheet', click: save }, 'Download')

  async function save() {
    button.disabled = true
    problem.textContent = ''
    try {
      const response = await send(`db/query?excel&separator=${SEPARATOR}&level=${level}`, {
        method: 'POST', body: [[text, ...args.map(parameter)]], accept: 'text/csv'
      })
      if (!response.headers.get('Content-Type')?.startsWith('text/csv')) {
        throw new Error('the answer is not from a node, but from a proxy in front of it')
      }
      const url = URL.createObjectURL(await response.blob().catch(lost))
      h('a', { href: url, download: 'result.csv' }).click()
      setTimeout(() => URL.revokeObjectURL(url), 60_000)
    } catch (e) {
      problem.textContent = `Download failed: ${e.message}`
    }
    button.disabled = false
  }

  return [problem, button]
}

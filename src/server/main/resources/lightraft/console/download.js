// Saves all rows of a query as CSV for a spreadsheet. The node runs the query again, and writes the file.
import { h, lost } from './console.js'
import { csvOf } from './session.js'

/** Where numbers have a decimal comma, spreadsheets expect semicolons between the columns. */
const SEPARATOR = (1.5).toLocaleString().includes(',') ? ';' : ','

export function downloadButton(statement) {
  const problem = h('span.muted', { role: 'alert' })
  const button = h('button.quiet', { title: 'Run the query again, and save all its rows for a spreadsheet', click: save }, 'Download')

  async function save() {
    button.disabled = true
    problem.textContent = ''
    try {
      const response = await csvOf(statement, SEPARATOR)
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

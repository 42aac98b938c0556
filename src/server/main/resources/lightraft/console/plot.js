// The rows of an answer as lines, over time or numbers.
import { h } from './console.js'
import { isNumber, isSeries } from './grid.js'

const HEIGHT = 320
const DAY_SECONDS = 86_400
/** Between years and other whole numbers there is nothing. */
const WHOLE_STEPS = Array.from({ length: 15 }, (_, i) => [1, 2, 5].map(step => step * 10 ** i)).flat()

/** strftime gives years and hours as texts. */
const isNumeral = one => isNumber(one) || one.type === 'text' && /^-?\d+(\.\d+)?$/.test(one.value)
const isDate = one => one.type === 'text' && /^\d{4}-\d\d(-\d\d([ T]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d(:\d\d)?)?)?)?$/.test(one.value)

/** Without those that have no place. */
const placed = rows => rows.filter(([first]) => first.type !== 'null')

export function isPlottable({ columns, rows }) {
  const all = placed(rows)
  return all.length > 1 && (all.every(([first]) => isNumeral(first)) || all.every(([first]) => isDate(first)))
    && columns.some((_, i) => i && isSeries(rows, i))
}

/** Dates without a zone are taken for UTC, as SQLite does. */
function seconds(text) {
  const [day, time] = text.replace(/:.*[+-]\d\d$/, '$&:00').split(/[ T]/)
  return Date.parse(!time ? day : `${day}T${time}${/Z|[+-]/.test(time) ? '' : 'Z'}`) / 1000
}

export function draw({ columns, rows }, place) {
  const time = isDate(placed(rows)[0][0])
  const sorted = placed(rows).map(row => [time ? seconds(row[0].value) : Number(row[0].value), row]).sort((a, b) => a[0] - b[0])
  const chosen = columns.map((_, i) => i).filter(i => i && isSeries(rows, i))
  const paint = name => getComputedStyle(document.body).getPropertyValue(name).trim()
  const axis = { stroke: paint('--muted'), grid: { stroke: paint('--line'), width: 1 }, ticks: { show: false }, font: '12px system-ui, sans-serif' }
  const plot = new uPlot({
    width: place.clientWidth,
    height: HEIGHT,
    scales: { x: { time } },
    tzDate: at => uPlot.tzDate(new Date(at * 1000), 'UTC'),
    axes: [{ ...axis, ...time ? { space: 84, values: (_, splits, axisIndex, space, step) => dates(splits, step) } : {
      incrs: sorted.every(([at]) => Number.isInteger(at)) ? WHOLE_STEPS : undefined, values: (_, splits) => splits.map(at => String(Number(at.toPrecision(12))))
    } }, { ...axis, size: 70 }],
    series: [0, ...chosen].map((i, n) => ({
      label: columns[i].name, stroke: paint(`--node-${(n + 7) % 8}`), width: 2, spanGaps: true,
      value: (_, at, series, row) => (row == null ? '' : String(sorted[row][1][i].value ?? 'NULL'))
    })),
    hooks: { setCursor: [self => self.cursor.idx ?? self.setLegend({ idx: sorted.length - 1 }, false)] } // a telephone has no pointer
  }, [sorted.map(([at]) => at), ...chosen.map(i => sorted.map(([, row]) => (row[i].type === 'null' ? null : Number(row[i].value))))], place)
  new ResizeObserver(() => place.clientWidth && plot.setSize({ width: place.clientWidth, height: HEIGHT })).observe(place)
}

/** The day stands below the first time of each. */
function dates(splits, step) {
  const all = splits.map(at => new Date(at * 1000).toISOString())
  return all.map((text, i) => {
    const day = text.slice(0, 10)
    return step >= DAY_SECONDS ? day : text.slice(11, step < 60 ? 19 : 16) + (all[i - 1]?.startsWith(day) ? '' : `\n${day}`)
  })
}

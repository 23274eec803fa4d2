// The style sheet of the reports. Its colours are those of the playground (web/page/styles/tokens.css).

import type { Html } from './html.ts';

/** Each colour as `[light theme, dark theme]`. */
export const colours = {
  ground: ['#f4f4f1', '#131517'],
  surface: ['#ffffff', '#1c1f22'],
  sunk: ['#e9e9e4', '#272b2f'],
  line: ['#d9d9d2', '#30353a'],
  edge: ['#85898a', '#7d848a'],
  ink: ['#1a1c1e', '#eeeeea'],
  'ink-2': ['#4f5457', '#b4b9bc'],
  accent: ['#ffc11f', '#ffc11f'],
  'on-accent': ['#1a1c1e', '#1a1c1e'],
  bad: ['#ad2517', '#ff9a88'],
  'bad-soft': ['#fbe9e5', '#3a211d'],
  h1: ['#c2d0d8', '#2b4354'],
  h4: ['#33668a', '#7db3d0'],
} as const;

function theme(index: 0 | 1): string {
  return Object.entries(colours)
    .map(([name, values]) => `--${name}: ${values[index]};`)
    .join(' ');
}

const base = `
:root { color-scheme: light; ${theme(0)} }
@media screen and (prefers-color-scheme: dark) { :root { color-scheme: dark; ${theme(1)} } }
* { box-sizing: border-box; print-color-adjust: exact; -webkit-print-color-adjust: exact; }
body { --hatch: repeating-linear-gradient(135deg, var(--bad) 0 1px, var(--bad-soft) 1px 6px);
  max-width: 1120px; margin: 0 auto; padding: 32px 24px; background: var(--ground); color: var(--ink);
  font: 15px/1.45 system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", sans-serif;
  font-variant-numeric: tabular-nums; overflow-wrap: anywhere; }
h1, h2, h3, p, ul, dl, dd, pre, figure { margin: 0; }
h1 { margin: 4px 0 8px; font-size: 22px; line-height: 1.35; }
h2 { margin: 28px 0 8px; font-size: 17px; break-after: avoid; }
h3 { margin-bottom: 8px; font-size: 15px; break-after: avoid; }
a { color: inherit; }
ul { padding-left: 20px; }
header p, footer, .note, dt, thead, summary { color: var(--ink-2); }
footer { margin-top: 32px; font-size: 13px; }
.note { margin: 8px 0; font-size: 13px; }
h2 + .note { margin-top: -4px; break-after: avoid; }
.note:last-child { margin-bottom: 0; }
.title, pre, code { font-family: ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace; font-size: .87em; }
pre { white-space: pre-wrap; }
.route { margin-top: 12px; break-inside: avoid; }
.route ul { display: grid; gap: 6px; padding: 0; list-style: none; }
.route li { display: flex; align-items: center; margin: 0; }
.route li::before { content: "→"; padding: 0 8px; color: var(--ink-2); }
.hop { display: inline-grid; padding: 4px 10px; border: 1px solid var(--edge); border-radius: 7px; }
.hop.broken { border: 2px solid var(--bad); background: var(--bad-soft); }
@media (max-width: 640px) { .route li { display: block; } .route li ul { margin: 6px 0 0 16px; } .hop { max-width: 85%; } }
dd > pre { padding-top: 2px; }
.command { padding: 8px 12px; border-radius: 7px; background: var(--sunk); user-select: all; -webkit-user-select: all; }
.plate:has(> .columns) { padding-bottom: 4px; }
.plate > .columns { column-gap: 32px; }
.plate > .columns > div { min-width: 0; padding-right: 8px; margin-bottom: 12px; }
.plate > .columns > div:has(.crowded) { grid-column: 1 / -1; }
li .command { margin: 4px 0 8px; }
.plate { min-width: 0; margin-bottom: 12px; padding: 16px 20px; border-radius: 12px; background: var(--surface); }
.columns { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 420px), 1fr)); column-gap: 12px; }
dl { display: grid; grid-template-columns: 180px minmax(0, 1fr); gap: 8px 12px; margin-top: 12px; align-items: baseline; }
dt, summary { font-size: 13px; }
details, * + .command { margin-top: 8px; }
.command + * { margin-top: 16px; }
summary { padding: 4px 0; cursor: pointer; }
.scrolling { overflow-x: auto; }
.good { background: var(--h1); color: var(--ink); }
.bad { background: var(--bad); color: var(--surface); font-weight: 650; }
.unknown, .absent { outline: 1px dashed var(--edge); outline-offset: -1px; color: var(--ink-2); }
.implied, .partial { background: var(--bad-soft); color: var(--bad); }
.partial { outline: 1px solid var(--bad); outline-offset: -1px; font-weight: 650; }
.absent { padding: 4px 8px; border-radius: 4px; font-size: 13px; }
.badge { display: inline-block; margin-right: 4px; padding: 1px 8px; border-radius: 7px; font-size: max(13px, .75em); font-weight: 650;
  vertical-align: .08em; white-space: nowrap; }
.legend { display: flex; flex-wrap: wrap; gap: 4px 16px; margin-top: 12px; padding: 0; list-style: none; font-size: 12px; color: var(--ink-2); }
.swatch { display: inline-block; min-width: 20px; height: 16px; padding: 0 3px; border-radius: 4px; line-height: 16px; text-align: center; vertical-align: top; }
.plain { width: 100%; border-collapse: collapse; font-size: .93em; }
.plain tbody th { width: 26%; }
.plain th, .plain td { padding: 6px 16px 6px 0; text-align: left; vertical-align: baseline; }
.plain td { min-width: 9em; }
.plain thead th { padding-top: 0; font-size: 13px; font-weight: 400; }
.plain tbody tr { border-top: 1px solid var(--line); }
.plain ul { padding: 0; list-style: none; }
`;

const grid = `
.grid { border-spacing: 2px; font-size: 12px; }
.grid th { max-width: 180px; padding: 0 6px 0 0; overflow: hidden; font-weight: 400; text-align: right; text-overflow: ellipsis; white-space: nowrap; }
.grid td { min-width: 48px; height: 32px; padding: 0 4px; border-radius: 4px; text-align: center; white-space: nowrap; }
.grid thead th { padding: 0 2px 4px; text-align: center; vertical-align: bottom; color: var(--ink); }
.grid tbody th { position: sticky; left: 0; background: var(--surface); }
.grid.turned thead span { display: inline-block; max-height: 140px; overflow: hidden; text-overflow: ellipsis; vertical-align: bottom; writing-mode: vertical-rl; rotate: 180deg; }
.grid.dense { border-spacing: 1px; font-size: 11px; }
.grid.dense td { min-width: 17px; height: 17px; padding: 0; line-height: 1; }
.grid.dense .unknown { outline: 1px solid var(--line); }
.grid.dense thead th { padding: 0 0 4px; }
.grid.wide { width: 100%; font-size: 13px; }
.grid.wide td[class] { width: 10%; min-width: 68px; }
.grid.wide thead th { white-space: normal; overflow-wrap: normal; }
.grid.wide tbody th { font-weight: 650; text-align: left; }
`;

const histogram = `
.histogram { display: flex; gap: 16px; margin: 12px 0 28px; font-size: 11px; white-space: nowrap; }
.bins { position: relative; display: flex; flex: 1; align-items: flex-end; gap: 2px; min-width: 0; height: 132px; padding-top: 32px; border-bottom: 1px solid var(--edge); }
.bins.beyond { flex: 0 0 88px; margin-left: 8px; padding-inline: 28px; }
.bin { position: relative; flex: 1; min-height: 2px; border-radius: 2px 2px 0 0; background: var(--h4); }
.bin.empty { min-height: 0; }
.beyond .bin { border: 1px solid var(--bad); background: var(--hatch); }
.bin span { position: absolute; bottom: 100%; left: 50%; translate: -50%; }
.comparison .plain { overflow-wrap: normal; }
.comparison .plain tbody th { width: auto; }
.comparison .plain td { min-width: 0; }
.comparison .figure { display: block; min-width: 72px; margin: 0; font-size: inherit; }
.comparison small, .comparison code { white-space: nowrap; }
.comparison small { color: var(--ink-2); }
.figure > span { position: relative; display: block; height: 10px; margin-top: 2px; forced-color-adjust: none; }
.figure i, .figure b { position: absolute; inset-block: 0; min-width: 2px; }
.figure i { border-radius: 2px; background: var(--h4); }
.figure i.endless { width: 100%; border: 1px solid var(--bad); background: var(--hatch); }
.figure b { border-inline: 1px solid var(--ink); background: linear-gradient(var(--ink), var(--ink)) center / 100% 2px no-repeat; }
.bins .tick { top: 100%; }
.limit { position: absolute; inset-block: 0; padding-right: 4px; border-right: 2px dashed var(--ink); translate: -100%; font-weight: 650; line-height: 1; }
.tick { position: absolute; padding-top: 3px; translate: -50%; font-size: 11px; color: var(--ink-2); white-space: nowrap; }
`;

const timeline = `
.entries { display: grid; grid-template-columns: max-content minmax(0, 1fr); align-items: baseline; gap: 3px 12px; margin-block: 12px; overflow-wrap: anywhere; }
.is-command, .is-output { font: 13px/1.5 ui-monospace, monospace; white-space: pre-wrap; }
.is-command { font-weight: 600; }
.is-error, .is-failed { color: var(--bad); white-space: pre-wrap; }
.slot { display: grid; align-self: center; }
.slot i { height: 16px; }
.slot small { border-left: 1px solid var(--edge); white-space: nowrap; }
.slot-key { margin-right: 12px; white-space: nowrap; }
.slot-key i { display: inline-block; width: 14px; height: 12px; }
.runs-waiting { background: repeating-linear-gradient(var(--h1) 0 3px, var(--h4) 3px 4px); }
.runs-both { background: linear-gradient(var(--accent) 50%, var(--h4) 50%); }
.runs-none { border-bottom: 2px dotted var(--edge); }
.runs-failed { background: var(--bad); transform: scaleY(1.35); }
.figure { margin-block: 12px; border-collapse: collapse; font-size: 13px; }
.figure th, .figure td { padding: 4px 10px; border: 1px solid var(--line); text-align: left; white-space: nowrap; }
.timeline { margin: 12px 16px 0 0; font-size: 12px; break-inside: avoid; }
.lane { display: grid; grid-template-columns: 180px minmax(0, 1fr); column-gap: 12px; }
.lane > p:first-child { align-self: center; padding: 3px 0; font-size: 13px; line-height: 1.2; }
.lane > p:first-child::first-letter { text-transform: uppercase; }
.lane small { display: block; font-size: 12px; color: var(--ink-2); }
.track { position: relative; min-height: 38px; background: linear-gradient(90deg, var(--line) 1px, transparent 1px) 0 0 / var(--step); }
.track::after { content: ""; position: absolute; inset-block: 0; left: var(--at); border-left: 2px solid var(--ink); }
.track .absent { position: relative; width: var(--end); margin: 6px 0; background: var(--surface); font-size: 12px; }
.axis .track { min-height: 22px; background: none; }
.axis .track::after { top: 100%; }
.moment { position: absolute; right: calc(100% - var(--at) - 2px); bottom: 0; padding: 1px 6px; border: 1px solid var(--ink); border-radius: 4px 4px 0;
  background: var(--accent); color: var(--on-accent); font-weight: 650; white-space: nowrap; }
.moment.early { right: auto; left: var(--at); border-radius: 4px 4px 4px 0; }
.bar { position: absolute; top: calc(50% - 13px); display: flex; align-items: center; height: 26px; min-width: 2px; overflow: hidden; border-radius: 3px; container-type: inline-size; }
.bar span { margin-left: 4px; padding: 0 3px; overflow: hidden; border-radius: 3px; line-height: 16px; text-overflow: ellipsis; white-space: nowrap; }
@container (width < 34px) { .bar span { display: none; } }
@container (width < 72px) { .bar span.long { display: none; } }
.fault { background: var(--bad); color: var(--surface); font-weight: 650; }
.passed .track::after { content: none; }
.changing { background: var(--accent); color: var(--on-accent); }
.steady { background: var(--h1); box-shadow: inset 1px 0 var(--surface); }
.surplus { border-top: 4px solid var(--h4); font-weight: 650; }
.trouble { z-index: 0; background: var(--hatch); outline: 1px solid var(--bad); outline-offset: -1px; }
.trouble span { background: var(--surface); color: var(--bad); font-weight: 650; }
.bar.level::before { content: ""; position: absolute; z-index: -1; inset: auto 1px 1px; height: var(--level); background: var(--h1); }
.bar.served { top: calc(50% + 9px); height: 4px; border-radius: 0; }
.served { background: var(--h4); }
.swatch.served { height: 4px; vertical-align: middle; }
.bar.lost { top: auto; bottom: calc(50% - 13px); height: max(8px, 26px * var(--share)); border-radius: 0; }
.lost { background: var(--bad); }
.swatch.lost { min-width: 6px; border-radius: 0; }
.mark { position: absolute; top: 50%; translate: -50% -50%; font-size: 16px; }
.fault-mark { color: var(--bad); font-weight: 650; }
`;

const media = `
@media screen and (max-width: 640px) {
  body { padding: 20px 12px; }
  h1 { font-size: 19px; }
  .plate { padding: 12px; }
  dl, .lane { grid-template-columns: minmax(0, 1fr); row-gap: 0; }
  dt { margin-top: 8px; }
  summary { padding: 12px 0; }
  .timeline { margin-inline: 8px; }
  .lane > p:first-child { padding: 6px 0 0; }
  .lane small { display: inline; margin-left: 4px; }
  .track { min-height: 30px; }
  .axis > p:first-child, .tick.minor, .plain thead { display: none; }
  .plain tr, .plain th, .plain td, .plain tbody th { display: block; width: auto; padding: 2px 0; }
  .plain tr:first-child { border: 0; }
  .plain tr + tr { margin-top: 6px; padding-top: 6px; }
  .plain th [data-name]::before { content: attr(data-name) "="; }
  .plain td::before { content: attr(data-heading) ": "; font-size: 13px; color: var(--ink-2); }
  .comparison .figure { display: inline; }
  .comparison code { white-space: normal; overflow-wrap: anywhere; }
  .grid td { min-width: 36px; padding: 0 2px; }
  .grid th { max-width: 110px; }
  .grid thead span { display: inline-block; max-height: 140px; overflow: hidden; writing-mode: vertical-rl; rotate: 180deg; }
  .grid.wide tbody th { min-width: 72px; }
  .histogram { margin-inline: 8px; font-size: 10px; }
}
@media print {
  :root { --ground: #ffffff; }
  body { max-width: none; padding: 0; font-size: 13px; }
  .plate { padding: 12px; border: 1px solid var(--line); break-inside: avoid; }
  .plate:has(> details) { break-inside: auto; }
  .screen-only { display: none; }
  .columns { grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr)); }
  .plate > .columns { column-gap: 16px; }
  dl, .lane { grid-template-columns: 140px minmax(0, 1fr); }
  .scrolling { overflow: visible; }
  .grid { font-size: 10px; }
  .grid td { min-width: 32px; height: 26px; padding: 0 2px; }
  .grid:not(.wide) thead span { display: inline-block; max-height: 140px; overflow: hidden; writing-mode: vertical-rl; rotate: 180deg; }
  details pre { font-size: 10px; }
  .grid th { max-width: 100px; }
  .grid.wide td[class] { min-width: 56px; }
  summary { list-style: none; }
  details::details-content { content-visibility: visible; }
}
@media (forced-colors: active) { .bar, .bin, .swatch, .moment { forced-color-adjust: none; color: var(--ink); } .bar.fault { color: var(--surface); } .moment { color: var(--on-accent); } }
@page { margin: 14mm; }
`;

export const style: Html = { markup: base + grid + histogram + timeline + media };

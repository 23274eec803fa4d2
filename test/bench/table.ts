// The results as a Markdown table.

import type { Result } from './benchmark.ts';

export const tableHead = `| Benchmark | Workload | CPU time | Reference | Ratio | Budget |
| --- | --- | --- | --- | --- | --- |
`;

export function tableRow({ benchmark, seconds, referenceSeconds }: Result): string {
  const { name, description, referenceName, budget } = benchmark;
  const time = (value: number): string => `${value.toPrecision(3)} s`;
  const ratio = seconds / referenceSeconds;
  const cells = [
    `\`${name}\``,
    description,
    time(seconds),
    `${referenceName}: ${time(referenceSeconds)}`,
    ratio.toFixed(2),
    ratio <= budget ? budget : `${budget}, **missed**`,
  ];
  return `| ${cells.join(' | ')} |\n`;
}

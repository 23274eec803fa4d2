// A reporter that lists the test files that need the most CPU time (cpu-time.ts).

import process from 'node:process';
import type { Reporter, TestModule } from 'vitest/node';

export default class SlowestFiles implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      const cpu = module.meta().cpuSeconds ?? 0;
      return { name: module.relativeModuleId, cpu, wall: (collectDuration + duration) / 1000 };
    });
    const total = files.reduce((sum, { cpu }) => sum + cpu, 0);
    const column = (seconds: number): string => `${seconds.toFixed(0).padStart(5)} s`;
    const lines = files
      .sort((a, b) => b.cpu - a.cpu)
      .slice(0, 20)
      .map(({ name, cpu, wall }) => `${column(cpu)} of CPU, ${column(wall)}  ${name}\n`);
    process.stdout.write(
      `The slowest test files, of ${total.toFixed(0)} s of CPU in all:\n${lines.join('')}`,
    );
  }
}

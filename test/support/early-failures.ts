// A reporter for runs that take an hour. Vitest's own print why a test failed only when all tests have ended.

import process from 'node:process';
import type { TestError } from 'vitest';
import type { Reporter, TestCase } from 'vitest/node';

/** fast-check gives the failed assertion as the cause of its own error. */
function reasonOf({ message, stack, diff, cause }: TestError): string {
  return [stack ?? message, diff ?? '', cause ? `Caused by: ${reasonOf(cause)}` : ''].join('\n');
}

export default class EarlyFailures implements Reporter {
  onTestCaseResult(test: TestCase): void {
    const result = test.result();
    if (result.state !== 'failed') return;
    const reasons = result.errors.map(reasonOf);
    process.stdout.write(
      `FAILED ${test.module.relativeModuleId} > ${test.fullName}\n${reasons.join('\n')}\n`,
    );
  }
}

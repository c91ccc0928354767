import { describe, expect, it } from 'vitest';
import { formatClosingLine, withExitCode } from '../../support/closing-line-reporter.ts';

describe('test summary line', () => {
  it('omits the skipped count if it is zero', () => {
    expect(formatClosingLine({ passed: 3, failed: 1, skipped: 0 })).toBe('3 passed, 1 failed');
    expect(formatClosingLine({ passed: 3, failed: 1, skipped: 2 })).toBe('3 passed, 1 failed, 2 skipped');
  });

  it('counts a crashed run as a failure even if no test failed', () => {
    expect(withExitCode({ passed: 3, failed: 0, skipped: 0 }, 1).failed).toBe(1);
    expect(withExitCode(undefined, 0).failed).toBe(1);
    expect(withExitCode({ passed: 3, failed: 0, skipped: 0 }, 0).failed).toBe(0);
    expect(withExitCode({ passed: 3, failed: 2, skipped: 0 }, 1).failed).toBe(2);
  });
});

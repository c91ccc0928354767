import { describe, expect, it } from 'vitest';
import { isCovered } from '../../../src/ui/window/use-modals.ts';

describe('modal dialog stack', () => {
  it('leaves only the topmost active', () => {
    expect(isCovered(['wizard', 'question'], 'wizard')).toBe(true);
    expect(isCovered(['wizard', 'question'], 'question')).toBe(false);
    expect(isCovered(['wizard'], 'wizard')).toBe(false);
  });

  it('treats a dialog that is not yet registered as topmost', () => {
    expect(isCovered(['wizard'], 'question')).toBe(false);
  });
});

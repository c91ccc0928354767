import { describe, expect, it } from 'vitest';
import { isCoveredByModal } from '../../../src/ui/window/use-modal-stack.ts';

describe('modal dialog stack', () => {
  it('leaves only the topmost active', () => {
    expect(isCoveredByModal(['wizard', 'question'], 'wizard')).toBe(true);
    expect(isCoveredByModal(['wizard', 'question'], 'question')).toBe(false);
    expect(isCoveredByModal(['wizard'], 'wizard')).toBe(false);
  });

  it('treats a dialog that is not yet registered as topmost', () => {
    expect(isCoveredByModal(['wizard'], 'question')).toBe(false);
  });
});

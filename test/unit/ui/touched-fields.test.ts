import { describe, expect, it } from 'vitest';
import { type FieldInteractionState, shouldShowValidation } from '../../../src/ui/dialog/touched-fields.ts';

const text: FieldInteractionState = { isText: true, isFilled: false, hasFocus: false, isTouched: false };
const list: FieldInteractionState = { ...text, isText: false };

describe('wizard validation message', () => {
  it('is hidden while the page is untouched', () => {
    expect(shouldShowValidation([{ ...text, hasFocus: true }])).toBe(false);
    expect(shouldShowValidation([{ ...text, isFilled: true, hasFocus: true }])).toBe(false);
    expect(shouldShowValidation([list])).toBe(false);
  });

  it('appears after a field loses focus or a list is used', () => {
    expect(shouldShowValidation([{ ...text, isTouched: true }])).toBe(true);
    expect(shouldShowValidation([{ ...text, isTouched: true, hasFocus: true }])).toBe(true);
    expect(shouldShowValidation([{ ...list, isTouched: true }])).toBe(true);
  });

  it('is hidden until all empty fields have been visited', () => {
    const name = { ...text, isTouched: true };
    expect(shouldShowValidation([name, { ...text, hasFocus: true }])).toBe(false);
    expect(shouldShowValidation([name, text])).toBe(false);
    expect(shouldShowValidation([name, { ...text, isFilled: true }, list])).toBe(true);
  });

  it('appears immediately if the page has no fields', () => {
    expect(shouldShowValidation([])).toBe(true);
  });
});

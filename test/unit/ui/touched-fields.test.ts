import { describe, expect, it } from 'vitest';
import { type FieldTouch, isTimeToComplain } from '../../../src/ui/dialog/touched-fields.ts';

const text: FieldTouch = { isText: true, isFilled: false, hasFocus: false, isTouched: false };
const list: FieldTouch = { ...text, isText: false };

describe('wizard validation message', () => {
  it('is hidden while the page is untouched', () => {
    expect(isTimeToComplain([{ ...text, hasFocus: true }])).toBe(false);
    expect(isTimeToComplain([{ ...text, isFilled: true, hasFocus: true }])).toBe(false);
    expect(isTimeToComplain([list])).toBe(false);
  });

  it('appears after a field loses focus or a list is used', () => {
    expect(isTimeToComplain([{ ...text, isTouched: true }])).toBe(true);
    expect(isTimeToComplain([{ ...text, isTouched: true, hasFocus: true }])).toBe(true);
    expect(isTimeToComplain([{ ...list, isTouched: true }])).toBe(true);
  });

  it('is hidden until all empty fields have been visited', () => {
    const name = { ...text, isTouched: true };
    expect(isTimeToComplain([name, { ...text, hasFocus: true }])).toBe(false);
    expect(isTimeToComplain([name, text])).toBe(false);
    expect(isTimeToComplain([name, { ...text, isFilled: true }, list])).toBe(true);
  });

  it('appears immediately if the page has no fields', () => {
    expect(isTimeToComplain([])).toBe(true);
  });
});

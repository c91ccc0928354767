import { describe, expect, it, vi } from 'vitest';
import { createDraft } from '../../../../src/consoles/shared/draft.ts';

const fields = { name: 'Mail', isEnabled: false };

describe('a draft', () => {
  it('binds an input control to one field', () => {
    const change = vi.fn();
    const { value, onChange } = createDraft(fields, change).bind('name');
    onChange('Print');
    expect(value).toBe('Mail');
    expect(change.mock.calls).toEqual([[{ name: 'Print' }]]);
  });

  it('binds a check box to one field', () => {
    const change = vi.fn();
    const { isChecked, onChange } = createDraft(fields, change).bindCheckBox('isEnabled');
    onChange(true);
    expect(isChecked).toBe(false);
    expect(change.mock.calls).toEqual([[{ isEnabled: true }]]);
  });
});

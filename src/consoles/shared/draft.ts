import { useState } from 'react';
import { useRetainedState } from '#ui';

/** The unsaved input of a dialog, property sheet or wizard. */
export interface Draft<Fields> {
  readonly fields: Fields;
  /** Replaces the given fields and keeps the others. */
  readonly change: (patch: Partial<Fields>) => void;
  /** Returns the props that connect an input control to a field: `<TextField {...bind('name')} />`. */
  readonly bind: <Key extends keyof Fields>(
    key: Key,
  ) => {
    readonly value: Fields[Key];
    readonly onChange: (value: Fields[Key]) => void;
  };
  /** Like `bind`, for a check box. */
  readonly bindCheckBox: <Key extends keyof Fields>(
    key: Key,
  ) => {
    readonly isChecked: Fields[Key];
    readonly onChange: (isChecked: Fields[Key]) => void;
  };
}

/**
 * Holds a draft for as long as the calling component is mounted, and across a reload of the page. It needs a
 * `name` only if another draft with the same fields can be open in the same window.
 */
export function useDraft<Fields extends object>(
  initial: Fields | (() => Fields),
  name = 'draft',
): Draft<Fields> {
  const [first] = useState(initial);
  const [fields, setFields] = useRetainedState(`${name}(${Object.keys(first)})`, first);
  return createDraft(fields, (patch) => setFields((before) => ({ ...before, ...patch })));
}

/** Creates a draft of fields that are stored elsewhere, or whose changes also affect other fields. */
export function createDraft<Fields>(fields: Fields, change: (patch: Partial<Fields>) => void): Draft<Fields> {
  const setterFor =
    <Key extends keyof Fields>(key: Key) =>
    (value: Fields[Key]) => {
      const patch: Partial<Fields> = {};
      patch[key] = value;
      change(patch);
    };
  return {
    fields,
    change,
    bind: (key) => ({ value: fields[key], onChange: setterFor(key) }),
    bindCheckBox: (key) => ({ isChecked: fields[key], onChange: setterFor(key) }),
  };
}

import type { ReactNode } from 'react';
import { ListBoxItem } from 'react-aria-components';

/** An option in a list box, drop-down list or radio group. */
export interface Option<Id extends string = string> {
  readonly id: Id;
  readonly label: string;
  readonly icon?: ReactNode;
  readonly description?: string;
  readonly isDisabled?: boolean;
}

/** Adapts a typed `onChange` handler to React Aria, which reports the selection as an untyped key. */
export function selectOption<Id extends string>(
  options: readonly Option<Id>[],
  onChange: (id: Id) => void,
): (key: unknown) => void {
  return (key) => {
    const option = options.find(({ id }) => id === key);
    if (option !== undefined) onChange(option.id);
  };
}

/** Renders an option in a list box or drop-down list. */
export function ListBoxOption({ option }: { option: Option }): ReactNode {
  return (
    <ListBoxItem
      id={option.id}
      textValue={option.label}
      isDisabled={option.isDisabled ?? false}
      className="c-option"
    >
      {option.icon}
      <span>{option.label}</span>
    </ListBoxItem>
  );
}

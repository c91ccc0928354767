import type { ReactNode } from 'react';
import { ListBoxItem } from 'react-aria-components';

/** An option in a list box, drop-down list or radio group. */
export interface Option {
  readonly id: string;
  readonly label: string;
  readonly icon?: ReactNode;
  readonly description?: string;
  readonly isDisabled?: boolean;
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

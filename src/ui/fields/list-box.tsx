import { type ReactNode, useId } from 'react';
import { ListBox as AriaListBox, type Selection } from 'react-aria-components';
import { endsWithPunctuation } from './field-label.tsx';
import { ListBoxOption, type Option } from './options.tsx';

export interface ListBoxProps {
  readonly label: string;
  readonly labelPlacement?: 'top' | 'hidden';
  readonly options: readonly Option[];
  readonly selectedIds: readonly string[];
  readonly onSelect: (ids: readonly string[]) => void;
  /** Defaults to `single`. */
  readonly selectionMode?: 'single' | 'multiple';
  /** Called on double-click or Enter. */
  readonly onOpen?: (id: string) => void;
  readonly emptyText?: string;
  /** The number of visible rows. Defaults to 6. */
  readonly rows?: number;
}

/** A classic Windows list box. */
export function ListBox(props: ListBoxProps): ReactNode {
  const labelId = useId();
  const change = (selection: Selection) => {
    const all = props.options.map((option) => option.id);
    props.onSelect(selection === 'all' ? all : all.filter((id) => selection.has(id)));
  };
  return (
    <div className="c-field c-list-field">
      <span
        id={labelId}
        className={props.labelPlacement === 'hidden' ? 'u-hidden' : 'c-label'}
        data-ends={endsWithPunctuation(props.label) || undefined}
      >
        {props.label}
      </span>
      <AriaListBox
        className="c-listbox c-sunken"
        aria-labelledby={labelId}
        items={props.options}
        selectionMode={props.selectionMode ?? 'single'}
        selectionBehavior="replace"
        selectedKeys={props.selectedIds}
        // As in Windows, clicking the selected item does not deselect it.
        disallowEmptySelection={props.selectionMode !== 'multiple'}
        onSelectionChange={change}
        style={{ height: `calc(${props.rows ?? 6} * var(--c-row) + 4px)` }}
        {...(props.emptyText === undefined
          ? {}
          : { renderEmptyState: () => <span className="c-empty">{props.emptyText}</span> })}
        {...(props.onOpen ? { onAction: (key: React.Key) => props.onOpen?.(String(key)) } : {})}
      >
        {(option) => <ListBoxOption option={option} />}
      </AriaListBox>
    </div>
  );
}

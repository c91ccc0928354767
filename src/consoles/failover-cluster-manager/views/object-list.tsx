import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ListView, type MenuItem } from '#ui';
import type { List, Row } from '../model/pages.ts';

interface ObjectListProps {
  readonly list: List;
  readonly heading: string | undefined;
  readonly selectedId: string | undefined;
  readonly onSelect: (id: string | null) => void;
  /** Returns the commands for a row, or for the page. */
  readonly getMenu: (row?: Row) => readonly MenuItem[];
}

/** A list of roles, nodes, resources or networks. Enter opens the properties of a row that has them. */
export function ObjectList({ list, heading, selectedId, onSelect, getMenu }: ObjectListProps): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const menuOf = (id: string | null) => getMenu(list.rows.find((row) => row.id === id));
  const perform = (action: 'properties' | 'remove') => (id: string) =>
    menuOf(id)
      .find((item) => item.id === action)
      ?.onAction?.();
  return (
    <div className="fcm-list">
      {heading !== undefined && <h3 className="fcm-heading">{heading}</h3>}
      <ListView
        label={heading ?? t(`list.${list.id}`)}
        rows={list.rows}
        columns={list.columns.map((id) => ({
          id,
          label: t(`column.${id}`),
          wraps: true,
          text: (row: Row) => row.cells[id] ?? '',
        }))}
        icon={({ icon, badge }) => ({ name: icon, state: badge ?? undefined })}
        defaultSort={{ column: 'name', direction: 'ascending' }}
        fitsColumns
        selectedId={selectedId ?? null}
        onSelect={onSelect}
        onOpen={perform('properties')}
        onDelete={perform('remove')}
        contextMenu={menuOf}
      />
    </div>
  );
}

import type { ReactNode } from 'react';
import type { ResourceId, World } from '#domain';
import { AriaLocaleProvider } from '#ui';
import type { ClusterObject } from './model/cluster-object.ts';
import { buildDetailsList } from './model/list.ts';
import { ObjectList } from './views/cluster-panes.tsx';
import './cluster-administrator.css';

function findFolder({ entities }: World, id: string): ClusterObject {
  const resource = entities.resource[id as ResourceId];
  if (resource !== undefined) return { kind: 'group', id: resource.group };
  return { kind: id in entities.group ? 'groups' : id in entities.network ? 'networks' : 'cluster' };
}

/** Shows a node, group, resource or network as the selected row of Cluster Administrator's list, near the top. */
export function ClusterObjectCloseUp(props: {
  readonly world: World;
  readonly id: string;
  readonly label: string;
}): ReactNode {
  const { world, id } = props;
  const { columns, rows } = buildDetailsList(world, findFolder(world, id));
  const first = Math.max(0, rows.findIndex(({ key }) => key === id) - 1);
  const list = { columns: columns.slice(0, 3), rows: rows.slice(first) };
  return (
    <AriaLocaleProvider>
      <div className="classic cluster-state-view">
        <ObjectList label={props.label} list={list} selectedKey={id} onSelect={() => {}} />
      </div>
    </AriaLocaleProvider>
  );
}

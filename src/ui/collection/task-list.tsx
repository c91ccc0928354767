import { type ReactNode, useState } from 'react';
import { type Key, Tree, TreeItem, TreeItemContent } from 'react-aria-components';
import { Icon, type IconName } from '../icon/icon.tsx';
import { useTranslator } from '../use-text.ts';
import { VisuallyHidden } from '../visually-hidden.tsx';
import { TreeToggle } from './tree-toggle.tsx';

export type TaskStatus = 'waiting' | 'running' | 'ok' | 'information' | 'warning' | 'error';

/** One step of a long-running operation, with its result. */
export interface TaskListItem {
  readonly id: string;
  readonly label: string;
  readonly status: TaskStatus;
  /** Text shown below the task when it is expanded. */
  readonly detail?: string | undefined;
  readonly children?: readonly TaskListItem[];
}

export interface TaskListProps {
  readonly label: string;
  readonly tasks: readonly TaskListItem[];
  readonly selectedId?: string | null;
  readonly onSelect?: (id: string) => void;
  /** Called on double-click or Enter, for example to show details. */
  readonly onOpen?: (id: string) => void;
}

const ICONS: Readonly<Record<TaskStatus, IconName | null>> = {
  waiting: null,
  running: 'clock',
  ok: 'ok',
  information: 'event-info',
  warning: 'event-warning',
  error: 'event-error',
};

const STATUS_TEXT = {
  waiting: 'ui:status.waiting',
  running: 'ui:status.pending',
  ok: 'ui:status.ok',
  information: 'ui:status.information',
  warning: 'ui:status.warning',
  error: 'ui:status.error',
} as const;

/** Returns the status to show for a parent task. Errors take priority, then warnings, then running tasks. */
export function worstStatus(tasks: readonly Pick<TaskListItem, 'status'>[]): TaskStatus {
  const order: readonly TaskStatus[] = ['error', 'warning', 'running', 'waiting', 'information', 'ok'];
  return order.find((status) => tasks.some((task) => task.status === status)) ?? 'ok';
}

/**
 * A tree of tasks with status icons, used on wizard progress pages. Tasks that are running or have problems
 * expand automatically, unless the user has toggled them.
 */
export function TaskList(props: TaskListProps): ReactNode {
  const [toggled, setToggled] = useState<ReadonlyMap<string, boolean>>(new Map());
  const expanded = expandedIds(props.tasks, toggled);
  return (
    <div className="c-tree-box c-task-list c-sunken">
      <Tree
        className="c-tree"
        aria-label={props.label}
        selectionMode="single"
        selectionBehavior="replace"
        selectedKeys={props.selectedId ? [props.selectedId] : []}
        onSelectionChange={(keys) => {
          const [first] = keys === 'all' ? [] : keys;
          if (first !== undefined) props.onSelect?.(String(first).replace(DETAIL_SUFFIX, ''));
        }}
        expandedKeys={expanded}
        onExpandedChange={(keys: Set<Key>) => {
          const next = new Map(toggled);
          for (const id of expanded) if (!keys.has(id)) next.set(id, false);
          for (const key of keys) if (!expanded.includes(String(key))) next.set(String(key), true);
          setToggled(next);
        }}
        {...(props.onOpen
          ? { onAction: (key: Key) => props.onOpen?.(String(key).replace(DETAIL_SUFFIX, '')) }
          : {})}
      >
        {renderTasks(props.tasks, 0)}
      </Tree>
    </div>
  );
}

const DETAIL_SUFFIX = /\/detail$/;

function expandedIds(
  tasks: readonly TaskListItem[],
  toggled: ReadonlyMap<string, boolean>,
): readonly string[] {
  return tasks.flatMap((task) => {
    const autoExpands = task.status === 'warning' || task.status === 'error' || task.status === 'running';
    const isOpen = toggled.get(task.id) ?? autoExpands;
    return [...(isOpen ? [task.id] : []), ...expandedIds(task.children ?? [], toggled)];
  });
}

function renderTasks(tasks: readonly TaskListItem[], level: number): ReactNode {
  return tasks.map((task) => (
    <TreeItem
      key={task.id}
      id={task.id}
      textValue={task.label}
      className="c-tree-row"
      data-status={task.status}
    >
      <TreeItemContent>
        {({ isExpanded }) => <TaskRow task={task} level={level} isExpanded={isExpanded} />}
      </TreeItemContent>
      {task.detail === undefined ? null : (
        <TreeItem id={`${task.id}/detail`} textValue={task.detail} className="c-tree-row c-task-detail-row">
          <TreeItemContent>
            <div className="c-tree-content" style={{ paddingInlineStart: `${(level + 2) * 1.25}rem` }}>
              <span className="c-task-detail">{task.detail}</span>
            </div>
          </TreeItemContent>
        </TreeItem>
      )}
      {renderTasks(task.children ?? [], level + 1)}
    </TreeItem>
  ));
}

function TaskRow({
  task,
  level,
  isExpanded,
}: {
  task: TaskListItem;
  level: number;
  isExpanded: boolean;
}): ReactNode {
  const t = useTranslator();
  const icon = ICONS[task.status];
  const hasMore = task.detail !== undefined || (task.children ?? []).length > 0;
  return (
    <div className="c-tree-content" style={{ paddingInlineStart: `${level * 1.25}rem` }}>
      {hasMore ? <TreeToggle isExpanded={isExpanded} /> : <span className="c-tree-toggle" />}
      {icon === null ? <span className="c-icon-space" /> : <Icon name={icon} />}
      <span className="c-tree-label">{task.label}</span>
      <VisuallyHidden>{` (${t(STATUS_TEXT[task.status])})`}</VisuallyHidden>
    </div>
  );
}

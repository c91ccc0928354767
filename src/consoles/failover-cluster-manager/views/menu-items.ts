import { t } from '#i18n';
import type { MenuItem } from '#ui';
import type { ManagerDialogProps } from '../dialog-props.ts';
import type { Action } from '../model/actions.ts';
import { findObstacle } from '../model/task-runner.ts';

type Context = Pick<ManagerDialogProps, 'world' | 'commands' | 'onOpen'>;

/** Turns actions into menu items. One that the engine would reject is disabled, and gives the reason. */
export function toMenuItems(actions: readonly Action[], context: Context): readonly MenuItem[] {
  const { world, commands, onOpen } = context;
  return actions.map((action) => {
    const item = { id: action.id, label: t(`consoles-failover:action.${action.id}`) };
    if ('children' in action) return { ...item, children: toMenuItems(action.children, context) };
    const task = 'task' in action ? action.task : action.dialog.kind === 'confirm' && action.dialog.task;
    const reason = task ? findObstacle(world, task, commands) : '';
    if (reason !== '') return { ...item, isDisabled: true, reason };
    return {
      ...item,
      onAction: () => void ('task' in action ? commands.run(action.task) : onOpen(action.dialog)),
    };
  });
}

import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { canReachDomainController, findNodeByName } from '#domain/selectors';
import { ConsoleFrame, StatusBar } from '#ui';

/** Whether the server is a domain member that can contact a domain controller. */
export function canUseDirectory(world: World, node: string): boolean {
  const computer = findNodeByName(world, node);
  return computer?.domain != null && canReachDomainController(world, computer.id);
}

/** Replaces a console that needs Active Directory, and explains why the server cannot use it. */
export function DirectoryNotice({ world, node }: { world: World; node: string }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const isMember = findNodeByName(world, node)?.domain !== null;
  return (
    <ConsoleFrame statusBar={<StatusBar parts={['']} />}>
      <p className="k-hint" role="status">
        {t(isMember ? 'users.unreachable' : 'users.notMember', { domain: world.directory.domain, node })}
      </p>
    </ConsoleFrame>
  );
}

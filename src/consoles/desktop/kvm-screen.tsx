import { type ReactNode, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { getGenerationRules } from '#domain/selectors';
import type { ConsoleId } from '#levels';
import type { Session } from '#session';
import { RetainedScope } from '#ui';
import { consoleRegistry } from '../consoles.ts';
import { CommandErrorHost } from '../shared/use-commands.tsx';
import { useWorld, useWorldValue } from '../shared/use-world.ts';
import { TextModeSetup } from '../text-mode-setup/text-mode-setup.tsx';
import { LogonScreen } from './logon-screen.tsx';
import { getScreenState, isLoggedOn, type StatusScreenState } from './screen-state.ts';
import { ServerCoreScreen } from './server-core-screen.tsx';
import { WindowsDesktop } from './windows-desktop.tsx';

/**
 * A server's screen: the desktop, the logon screen, Windows Setup or a status screen, depending on its state.
 */
export function KvmScreen({
  session,
  node,
  tools,
}: {
  session: Session;
  node: string;
  tools: readonly ConsoleId[];
}): ReactNode {
  const state = useWorldValue(session, (world) => getScreenState(world, node));
  const hasLoggedOnUser = useWorldValue(session, (world) => isLoggedOn(world, node));
  const isServerCore = useWorldValue(session, (world) => getGenerationRules(world).isServerCore);
  if (state === 'running' && !hasLoggedOnUser) return <LogonScreen session={session} node={node} />;
  if (state === 'running' && isServerCore) return <ServerCoreScreen session={session} node={node} />;
  if (state === 'running') return <WindowsDesktop session={session} node={node} tools={tools} />;
  if (state === 'noSystem' || state === 'recovery') return <TextModeSetup session={session} node={node} />;
  if (state === 'setup') return <SetupScreen session={session} node={node} />;
  return <BlankScreen state={state} node={node} />;
}

/** Full-screen Windows Setup for a server without Windows. It appears regardless of the level's tools. */
function SetupScreen({ session, node }: { session: Session; node: string }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const world = useWorld(session);
  const { load: Setup } = consoleRegistry['windows-setup'];
  const title = t('desktop.console.windows-setup');
  return (
    <section className="kvm-setup classic" aria-label={title}>
      <CommandErrorHost title={title}>
        <Suspense fallback={<p className="console-notice">{t('desktop.loading')}</p>}>
          <RetainedScope name="windows-setup">
            <Setup session={session} node={node} world={world} openConsole={() => {}} />
          </RetainedScope>
        </Suspense>
      </CommandErrorHost>
    </section>
  );
}

function BlankScreen({ state, node }: { state: StatusScreenState; node: string }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const isBusy = state === 'starting' || state === 'shuttingDown';
  return (
    <div className="kvm-blank" data-state={state} role="status">
      <div className="kvm-blank-box">
        <p className="kvm-blank-title">{t(`desktop.screen.${state}.title`, { node })}</p>
        <p className="kvm-blank-hint">{t(`desktop.screen.${state}.hint`, { node })}</p>
        {isBusy ? (
          <div className="kvm-boot-bar" aria-hidden="true">
            <span />
            <span />
            <span />
          </div>
        ) : null}
      </div>
    </div>
  );
}

// Import these first: they define the CSS layer order and the base styles.
import '#ui/shell.css';
import '../../../src/app/shell/styles/tokens.css';
import '../../../src/app/shell/styles/base.css';
import { createRoot } from 'react-dom/client';
import { setI18n } from 'react-i18next';
import { i18n, initI18n, loadTranslations } from '#i18n';
import { ms } from '#kernel';
import { openSave } from '#session';
import { type Game, startGame } from '../../../src/app/game/game.ts';
import { bindSettingsToPage, openServices, ServicesProvider } from '../../../src/app/platform/services.ts';
import { findConsolePath } from '../../../src/app/play/coach/console-paths.ts';
import type { ServerScreenApi } from './page-api.ts';
import { ServerScreen } from './server-screen.tsx';

async function start(): Promise<ServerScreenApi> {
  const container = document.getElementById('app');
  if (container === null) throw new Error('The page has no #app element');
  setI18n(i18n);
  await initI18n('en');
  await loadTranslations();
  const services = await openServices();
  bindSettingsToPage(services.settings);
  const root = createRoot(container);
  let game: Game | undefined;
  let importedCommands = 0;
  return {
    mount(save, node) {
      const opened = openSave(save, () => null);
      if (!opened.ok) throw new Error(`The save was rejected: ${JSON.stringify(opened.error)}`);
      game = startGame(services, { mode: 'preview', key: 'test' }, { session: opened.value });
      importedCommands = game.session.log().length;
      root.render(
        <ServicesProvider value={services}>
          <ServerScreen key={game.id} game={game} firstNode={node} />
        </ServicesProvider>,
      );
    },
    async unmount() {
      root.render(null);
      await game?.close();
    },
    submit: (command) => void game?.session.submit(command),
    advanceTo(at) {
      game?.pacer.setPace('paused');
      game?.session.advanceTo(ms(at));
    },
    findPath: (command) => (game ? findConsolePath(game.session.frame().world, command) : null),
    getMedal: () => game?.session.report().medal ?? '',
    listSubmittedCommands: () =>
      game?.session
        .log()
        .slice(importedCommands)
        .map(({ command }) => command) ?? [],
  };
}

window.serverScreen = start();

import { StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { setI18n } from 'react-i18next';
import { i18n, initI18n } from '#i18n';
import { App, preloadPlayScreen } from './app.tsx';
import { hurryToRoom } from './play/hurry.ts';
import { followSettings, languageIn, openServices, ServicesProvider } from './services/services.ts';
import { leaveKeysToInputMethods } from './shell/composed-keys.ts';
import { watchForNewBuild } from './updates/new-build.ts';
import { keepForOffline } from './updates/offline.ts';
import '#ui/shell.css';
import './styles/tokens.css';
import './styles/base.css';

const container = document.getElementById('app');
if (container === null) throw new Error('The page has no #app element');

leaveKeysToInputMethods();
const hurried = hurryToRoom();
const services = await openServices();
setI18n(i18n);
const speaking = initI18n(languageIn(services.settings.get()));
await Promise.all([speaking, hurried(services, () => speaking.then(preloadPlayScreen))]);
followSettings(services.settings);
watchForNewBuild(services.keeper.isLasting);

const root = createRoot(container);
// Render synchronously. Everything is loaded, and time slicing would only delay the first screen.
flushSync(() =>
  root.render(
    <StrictMode>
      <ServicesProvider value={services}>
        <App />
      </ServicesProvider>
    </StrictMode>,
  ),
);
keepForOffline();

execSync('tsx scripts/build.ts game program', { stdio: 'inherit' });

/** Applies the colour theme and starts the web UI. */
import './app.css'
import { mount } from 'svelte'
import App from './shell/App.svelte'
import { applyTheme } from './util/theme.svelte'

applyTheme()

const target = document.getElementById('app')
if (!target) throw new Error('index.html has no element #app')

export default mount(App, { target })

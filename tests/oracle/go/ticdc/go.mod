module oracle

go 1.27.0

require (
	github.com/pingcap/tiflow v0.0.0-20220328100242-cc3de9e9e050
	rows v0.0.0
)

require (
	github.com/benbjohnson/clock v1.1.0 // indirect
	github.com/pingcap/log v0.0.0-20211215031037-e024ba4eb0ee // indirect
	go.uber.org/atomic v1.9.0 // indirect
	go.uber.org/multierr v1.7.0 // indirect
	go.uber.org/zap v1.20.0 // indirect
	gopkg.in/natefinch/lumberjack.v2 v2.0.0 // indirect
)

replace rows => ../rows

module oracle

go 1.27.0

require (
	github.com/twmb/franz-go/pkg/sr v1.10.1
	rows v0.0.0
)

replace rows => ../rows
